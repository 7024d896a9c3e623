//! Logs and sets that lie within a state, and so need no allocation.

use std::ops::Deref;
use tinyvec::ArrayVec;

/// The requests in a log, each by its number.
pub type Log = ArrayVec<[u8; 4]>;

/// A set of at most `N` items. They are sorted, so that equal sets have equal hashes.
#[derive(Clone, Copy, Debug, Default, Hash, PartialEq)]
pub struct Set<T: Copy + Default, const N: usize>(ArrayVec<[T; N]>);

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

/// Whether one of two logs begins with the other.
pub fn agree(a: &[u8], b: &[u8]) -> bool {
    a.starts_with(b) || b.starts_with(a)
}
