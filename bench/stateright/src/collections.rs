//! The collections of which states are made. They are those of the standard library, as in
//! Stateright's examples. With the feature `tuned` they lie within a state, and no step allocates.

#[cfg(not(feature = "tuned"))]
pub use standard::*;
#[cfg(feature = "tuned")]
pub use tuned::*;

/// The requests in a log, each by its number.
pub type Log = List<u8, 4>;

/// Whether one of two logs begins with the other.
pub fn agree(a: &[u8], b: &[u8]) -> bool {
    a.starts_with(b) || b.starts_with(a)
}

#[cfg(not(feature = "tuned"))]
mod standard {
    pub type List<T, const N: usize> = Vec<T>;
    pub type Set<T, const N: usize> = std::collections::BTreeSet<T>;
    pub type NodeSet = Set<usize, 16>;
}

#[cfg(feature = "tuned")]
mod tuned {
    use std::ops::Deref;

    /// A list of at most `N` items.
    pub type List<T, const N: usize> = tinyvec::ArrayVec<[T; N]>;

    /// A set of at most `N` items. They are sorted, so that equal sets have equal hashes.
    #[derive(Clone, Copy, Debug, Default, Hash, PartialEq)]
    pub struct Set<T: Copy + Default, const N: usize>(List<T, N>);

    impl<T: Copy + Default + Ord, const N: usize> Set<T, N> {
        pub fn insert(&mut self, item: T) {
            if let Err(at) = self.0.binary_search(&item) {
                self.0.insert(at, item);
            }
        }
    }

    impl<T: Copy + Default, const N: usize> Deref for Set<T, N> {
        type Target = [T];

        fn deref(&self) -> &[T] {
            &self.0
        }
    }

    /// A bit for each of 16 nodes.
    #[derive(Clone, Copy, Debug, Default, Hash, PartialEq)]
    pub struct NodeSet(u16);

    impl NodeSet {
        pub fn insert(&mut self, node: usize) {
            self.0 |= 1 << node;
        }

        pub fn contains(&self, node: &usize) -> bool {
            self.0 & (1 << node) != 0
        }

        pub fn len(&self) -> usize {
            self.0.count_ones() as usize
        }
    }
}
