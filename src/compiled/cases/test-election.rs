// The election of the guide in Rust. With `--cfg heap` it uses the standard library, and allocates.
// With `--cfg bare` it has no static data at all.
//
// The modules beside this file were built by Rust 1.96 with these commands:
//
//   build() { rustc --edition 2021 --target wasm32-unknown-unknown --crate-type cdylib -g -C lto \
//     --remap-path-prefix "$PWD=." test-election.rs "$@"; }
//   build -O -o test-election.wasm
//   build -O -C link-arg=--no-stack-first -o test-election-late-stack.wasm
//   build -O --cfg bare -o test-election-bare.wasm
//   build -O --cfg heap -o test-election-heap.wasm
//   build --cfg heap -C opt-level=1 -C debug-assertions -C llvm-args=-inline-threshold=0 -o test-election-heap-checked.wasm
//
// Debug builds are too large to keep. The tests make them where rustc has that target.

#![cfg_attr(not(heap), no_std)]
#![allow(non_camel_case_types, static_mut_refs)]

#[cfg(not(heap))]
#[panic_handler]
fn panic(_: &core::panic::PanicInfo) -> ! {
    core::arch::wasm32::unreachable()
}

#[repr(C)]
pub struct Node { id: u8, voted: u8, votes: u8, leads: u8 }
#[repr(C)]
pub struct ask { candidate: u8 }
#[repr(C)]
pub struct vote { candidate: u8 }

#[link(wasm_import_module = "env")]
extern "C" {
    fn persist(place: *const u8, size: usize);
    fn send_ask(message: &ask);
    fn send_vote(to: u8, message: &vote);
}

#[no_mangle]
pub unsafe extern "C" fn on_timeout(s: &mut Node) {
    if s.voted != 0 { return }
    s.voted = s.id + 1;
    persist(&s.voted, 1);
    s.votes = 1 << s.id;
    #[cfg(heap)]
    drop(core::hint::black_box(vec![s.id]));
    send_ask(&ask { candidate: s.id })
}

#[no_mangle]
pub unsafe extern "C" fn on_ask(s: &mut Node, message: &ask) {
    if s.voted != 0 { return }
    s.voted = message.candidate + 1;
    send_vote(message.candidate, &vote { candidate: message.candidate });
    persist(&s.voted, 1)
}

#[no_mangle]
pub extern "C" fn on_vote(s: &mut Node, message: &vote, from: u8) {
    if message.candidate != s.id { return }
    s.votes |= 1 << from;
    s.leads = (s.votes.count_ones() >= 2) as u8
}

#[no_mangle]
pub extern "C" fn on_restart(_: &mut Node) {}

#[cfg(not(bare))]
static mut CALLS: u8 = 0;

#[cfg(not(bare))]
#[no_mangle]
pub unsafe extern "C" fn count(s: &mut Node) {
    CALLS += 1;
    s.leads = (CALLS > 9) as u8
}

#[cfg(not(bare))]
#[no_mangle]
pub extern "C" fn fail(s: &mut Node) {
    assert!(s.voted != 0);
}

mod other {
    #[repr(C)]
    pub struct Node { leads: u8, votes: u8, voted: u8, id: u8 }
    #[repr(C)]
    pub struct Counter { count: usize }

    #[no_mangle]
    pub extern "C" fn reset(counter: &mut Counter) { counter.count = 0 }
    #[no_mangle]
    pub extern "C" fn sum(s: &Node) -> u8 { s.leads ^ s.votes ^ s.voted ^ s.id }
}

#[cfg(heap)]
mod heap {
    static mut SEEN: Vec<u8> = Vec::new();

    #[no_mangle]
    pub unsafe extern "C" fn remember(s: &mut super::Node) {
        SEEN.push(s.id);
        s.leads = (SEEN.len() > 9) as u8
    }

    #[no_mangle]
    pub extern "C" fn leak(s: &mut super::Node) {
        core::mem::forget(core::hint::black_box(Box::new(s.id)))
    }
}
