//! The state of a node as text. `Debug` is the only view that Rust gives of the private fields of a foreign type.

use std::cell::Cell;
use std::fmt::{self, Debug, Display};
use std::str::Chars;

/// Makes a [`Dump`] of the `Debug` texts of its arguments, which may be dumps themselves.
///
/// ```
/// use muchado_node::dump;
/// let (term, votes) = (2, std::collections::HashSet::from([3, 1]));
/// assert_eq!(dump![term, dump![votes].sorted()].to_string(), "[2, [{1, 3}]]");
/// ```
#[macro_export]
macro_rules! dump {
    ($($part:expr),* $(,)?) => { $crate::Dump::of(&[$(&$part),*]) };
}

/// Types whose names end like this print all that they hold as one field, which nobody means to leave out.
const WRAPPERS: [&str; 5] = ["CachePadded", "Cell", "Lock", "ManuallyDrop", "Mutex"];

/// The `Debug` texts of some values. Its methods expect texts such as `#[derive(Debug)]` writes.
pub struct Dump(String);

impl Dump {
    /// What [`dump!`] calls.
    pub fn of(parts: &[&dyn Debug]) -> Self {
        Self(format!("{parts:?}"))
    }

    /// Sorts all maps and sets, at any depth. That is sound only if their order changes no effect.
    pub fn sorted(self) -> Self {
        self.edit(&|group| {
            if group.open == '{' && group.name.is_empty() {
                group.items.sort();
            }
        })
    }

    /// Leaves out the field `name` of all structs, at any depth: a random timeout, say, or statistics.
    /// A field stays if its end is unknown: its text leaves a bracket or a quote open, or another field follows without a comma.
    pub fn without(self, name: &str) -> Self {
        let prefix = format!("{name}: ");
        self.edit(&|group| {
            let is_content =
                ["data", "value"].contains(&name) && WRAPPERS.iter().any(|end| group.name.ends_with(end));
            if group.open == '{' && !group.name.is_empty() && !is_content {
                group.items.retain(|item| !item.strip_prefix(&prefix).is_some_and(is_one_value));
            }
        })
    }

    /// Lets `change` edit each pair of brackets, the inner ones first.
    fn edit(self, change: &dyn Fn(&mut Group)) -> Self {
        let (mut text, mut edited) = (self.0.chars(), String::new());
        // A `Debug` that is written by hand can close more brackets than it opens.
        while !text.as_str().is_empty() {
            let (items, close) = read_items(&mut text, change);
            edited.push_str(&items.join(", "));
            edited.extend(close);
        }
        Self(edited)
    }
}

impl Display for Dump {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.write_str(&self.0)
    }
}

impl Debug for Dump {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        formatter.write_str(&self.0)
    }
}

/// What stands between a pair of brackets, split at its commas.
struct Group {
    open: char,
    close: Option<char>,
    /// The word before it. A struct has one, and a map has none.
    name: String,
    items: Vec<String>,
}

/// Reads up to the next closing bracket without a partner, and gives the edited items and that bracket.
fn read_items(text: &mut Chars, change: &dyn Fn(&mut Group)) -> (Vec<String>, Option<char>) {
    let (mut items, mut item) = (Vec::new(), String::new());
    loop {
        match text.next() {
            Some(',') => items.push(std::mem::take(&mut item).trim().to_owned()),
            Some('"') => copy_quoted('"', text, &mut item),
            Some('\'') if is_character(text.clone()) => copy_quoted('\'', text, &mut item),
            Some(open @ ('(' | '[' | '{')) => {
                let mut words =
                    item.trim_end().rsplit(|one: char| !one.is_alphanumeric() && !"_>".contains(one));
                let name = words.next().unwrap_or_default().to_owned();
                let (items, close) = read_items(text, change);
                let mut group = Group { open, close, name, items };
                change(&mut group);
                item.push(open);
                item.push_str(&group.items.join(", "));
                item.extend(close);
            }
            close @ (None | Some(')' | ']' | '}')) => {
                items.push(item.trim().to_owned());
                return (items, close);
            }
            Some(other) => item.push(other),
        }
    }
}

/// Whether the text after the name of a field pairs its quotes and brackets, and has no further field.
fn is_one_value(text: &str) -> bool {
    let is_paired = Cell::new(true);
    let empty = |group: &mut Group| {
        if !matches!((group.open, group.close), ('(', Some(')')) | ('[', Some(']')) | ('{', Some('}'))) {
            is_paired.set(false);
        }
        group.items.clear();
    };
    let (items, close) = read_items(&mut format!("{text}]").chars(), &empty);
    let mut rest = items[0].chars();
    if items[0].starts_with('"') {
        copy_quoted(rest.next().unwrap(), &mut rest, &mut String::new());
    }
    // The crate `protobuf` writes `term: 1 index: 2 context {}`.
    let words: Vec<&str> = rest.as_str().split(' ').skip(1).collect();
    let is_followed =
        words.iter().any(|word| word.ends_with(':')) || words.iter().skip(1).any(|word| *word == "{}");
    is_paired.get() && close == Some(']') && !is_followed
}

/// Whether the text after an apostrophe is a `char`, and no lifetime as in `PhantomData<Cow<'_, str>>`.
fn is_character(mut text: Chars) -> bool {
    text.next() == Some('\\') || text.next() == Some('\'')
}

fn copy_quoted(quote: char, text: &mut Chars, item: &mut String) {
    item.push(quote);
    while let Some(next) = text.next() {
        item.push(next);
        match next {
            '\\' => item.extend(text.next()),
            _ if next == quote => return,
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::{HashMap, HashSet};

    #[derive(Debug)]
    #[allow(dead_code)]
    struct Peer {
        name: &'static str,
        timeout: (u8, u8),
        acks: HashMap<char, HashSet<u8>>,
        queue: Vec<u8>,
    }

    fn peer(name: &'static str) -> Peer {
        let acks = HashMap::from([('}', HashSet::from([3, 1, 2])), ('\'', HashSet::new())]);
        Peer { name, timeout: (1, 2), acks, queue: vec![2, 1] }
    }

    #[test]
    fn sorts_maps_and_sets_but_no_lists_fields_or_strings() {
        assert_eq!(
            dump![peer("{b, \"a}")].sorted().to_string(),
            r#"[Peer {name: "{b, \"a}", timeout: (1, 2), acks: {'\'': {}, '}': {1, 2, 3}}, queue: [2, 1]}]"#
        );
    }

    #[test]
    fn leaves_out_fields_but_no_text_of_strings() {
        assert_eq!(
            dump![[peer("timeout: 1")]].without("timeout").without("acks").to_string(),
            r#"[[Peer {name: "timeout: 1", queue: [2, 1]}]]"#
        );
    }

    #[test]
    fn keeps_what_a_lock_or_a_cell_holds() {
        let text = dump![std::sync::Mutex::new(41), std::cell::RefCell::new(42)];
        let text = text.without("data").without("value").to_string();
        assert!(text.contains("41") && text.contains("42"), "{text}");
    }

    #[test]
    fn loses_nothing_after_a_lifetime() {
        let text = dump![format_args!("Server {{ stats: PhantomData<Cow<'_>>, retries: 1 }}")];
        assert_eq!(text.without("stats").to_string(), "[Server {retries: 1}]");
    }

    #[test]
    fn keeps_a_field_whose_end_is_unknown() {
        for rest in ["(, retries: 1", "5\", retries: 1", "7 retries: 1", "\"a\" peer {retries: 1}"] {
            let text = dump![format_args!("Server {{ error: {rest} }}")];
            assert!(text.without("error").to_string().contains("retries: 1"), "{rest}");
        }
        let text =
            dump![format_args!("Server {{ at: 2000-01-01 0:00:00, at: Time {{ s: 1 }}, at: \"a b: c\" }}")];
        assert_eq!(text.without("at").to_string(), "[Server {}]");
    }

    #[test]
    fn loses_nothing_after_a_bracket_without_a_partner() {
        let text = |last: u8| dump![format_args!("(0, 1]]"), last].sorted().to_string();
        assert_ne!(text(1), text(2));
    }
}
