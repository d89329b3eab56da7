//! The append-only Merkle tree of a log.

use std::borrow::Cow;

use super::consistency::ConsistencyProof;
use super::tile::{TILE_WIDTH, TileId, TileLevel};
use crate::crypto::merkle::{InclusionProof, leaf_hash, merkle_root, node_hash, split};
use crate::ids::Digest;
use crate::paged::Pages;
use crate::records::{Disk, Sequence};
use crate::state::Position;

/// Binary levels of a tree in one level of tiles.
const TILE_HEIGHT: u32 = 8;

/// A Merkle tree that stores only the hashes in its tiles: 32 bytes per leaf, plus 1/255 for the upper levels.
///
/// It computes roots and proofs for any size up to the current one, with at most a few hundred hashes per tile level.
#[derive(Debug, Clone, Default)]
pub struct BoardTree {
    /// Empty if the tree is archived.
    leaves: Sequence<Digest>,
    archived: Option<Pages<Position, Digest>>,
    /// `upper_levels[l - 1][n]` is the root over leaves `n·256^l ..  (n+1)·256^l`.
    upper_levels: Vec<Vec<Digest>>,
}

/// Equal roots mean equal leaves.
impl PartialEq for BoardTree {
    fn eq(&self, other: &Self) -> bool {
        (self.size(), self.root()) == (other.size(), other.root())
    }
}

impl Eq for BoardTree {}

impl BoardTree {
    /// A tree without leaves.
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// A tree whose leaves are read from an archive.
    pub(crate) fn archived(leaves: Pages<Position, Digest>, upper_levels: Vec<Vec<Digest>>) -> Self {
        Self { leaves: Sequence::default(), archived: Some(leaves), upper_levels }
    }

    /// All hashes but the leaves.
    pub(crate) fn upper_levels(&self) -> &[Vec<Digest>] {
        &self.upper_levels
    }

    /// Iterates over the leaves, starting at index `first`.
    pub(crate) fn leaves_from(&self, first: usize) -> impl Iterator<Item = Digest> {
        let archived = self.archived.iter().flat_map(move |pages| pages.starting_at(first));
        archived.map(|(_, leaf)| leaf).chain(self.leaves.starting_at(first))
    }

    pub(super) fn settle(&mut self, disk: &Disk) {
        self.leaves.settle(disk);
    }

    /// Number of leaves.
    #[must_use]
    pub fn size(&self) -> u64 {
        self.archived.as_ref().map_or(self.leaves.len() as u64, Pages::len)
    }

    /// Appends an entry; returns its index.
    pub fn push(&mut self, entry: &[u8]) -> u64 {
        self.push_leaf(leaf_hash(entry))
    }

    /// Appends the leaf hash of an entry; returns its index.
    pub fn push_leaf(&mut self, leaf: Digest) -> u64 {
        if let Some(archived) = self.archived.take() {
            self.leaves = archived.starting_at(0).map(|(_, leaf)| leaf).collect();
        }
        self.leaves.push(leaf);
        // Each full tile adds its root to the level above.
        let (mut level, mut len) = (0, self.leaves.len());
        while len.is_multiple_of(TILE_WIDTH)
            && let Some(root) = self.hashes(level, len - TILE_WIDTH, TILE_WIDTH).map(|tile| merkle_root(&tile))
        {
            if self.upper_levels.len() == level {
                self.upper_levels.push(Vec::new());
            }
            self.upper_levels[level].push(root);
            (level, len) = (level + 1, len / TILE_WIDTH);
        }
        self.size() - 1
    }

    /// Returns the root. For an empty tree, that is SHA-256 of the empty string.
    #[must_use]
    pub fn root(&self) -> Digest {
        self.range_root(0, self.size()).unwrap_or_else(|| merkle_root(&[]))
    }

    /// Returns the root over the first `size` leaves, or `None` if the tree is smaller.
    #[must_use]
    pub fn root_at(&self, size: u64) -> Option<Digest> {
        if size == 0 { Some(merkle_root(&[])) } else { self.range_root(0, size) }
    }

    /// Hash of a leaf.
    #[must_use]
    pub fn leaf(&self, index: u64) -> Option<Digest> {
        self.hashes(0, usize::try_from(index).ok()?, 1)?.first().copied()
    }

    /// Proof that the leaf at `index` is in the tree of the first `size` leaves; `None` if it is not, or the tree is smaller.
    #[must_use]
    pub fn prove(&self, index: u64, size: u64) -> Option<InclusionProof> {
        if index >= size || size > self.size() {
            return None;
        }
        let (mut begin, mut end, mut hashes) = (0, size, Vec::new());
        while end - begin > 1 {
            let middle = begin + split(end - begin);
            let (sibling, half) = if index < middle { ((middle, end), (begin, middle)) } else { ((begin, middle), (middle, end)) };
            hashes.push(self.range_root(sibling.0, sibling.1)?);
            (begin, end) = half;
        }
        hashes.reverse();
        Some(InclusionProof { index, size, hashes })
    }

    /// Proves that the tree of `old` leaves is a prefix of the tree of `new` leaves. Returns `None` unless `0 < old <= new <=
    /// self.size()`.
    #[must_use]
    pub fn prove_consistency(&self, old: u64, new: u64) -> Option<ConsistencyProof> {
        if old == 0 || old > new || new > self.size() {
            return None;
        }
        // RFC 6962, section 2.1.2, from the top down.
        let (mut begin, mut end, mut hashes, mut is_whole) = (0, new, Vec::new(), true);
        while end > old {
            let middle = begin + split(end - begin);
            if old <= middle {
                hashes.push(self.range_root(middle, end)?);
                end = middle;
            } else {
                hashes.push(self.range_root(begin, middle)?);
                begin = middle;
                is_whole = false;
            }
        }
        if !is_whole {
            hashes.push(self.range_root(begin, end)?);
        }
        hashes.reverse();
        Some(ConsistencyProof { old, new, hashes })
    }

    /// Returns the concatenated hashes of a tile, or `None` if the tree does not have them all.
    #[must_use]
    pub fn tile(&self, id: TileId) -> Option<Vec<u8>> {
        let TileLevel::Hashes(level) = id.level() else { return None };
        let first = usize::try_from(id.index()).ok()?.checked_mul(TILE_WIDTH)?;
        let hashes = self.hashes(usize::from(level), first, id.width())?;
        Some(hashes.iter().flat_map(|hash| hash.0).collect())
    }

    /// Root over leaves `begin..end`, a subtree of some tree that this one contains.
    fn range_root(&self, begin: u64, end: u64) -> Option<Digest> {
        let length = end.checked_sub(begin).filter(|length| *length > 0)?;
        if length.is_power_of_two() && begin.is_multiple_of(length) {
            return self.subtree_root(length.trailing_zeros(), begin / length);
        }
        let middle = begin + split(length);
        Some(node_hash(&self.range_root(begin, middle)?, &self.range_root(middle, end)?))
    }

    /// The `index`-th complete subtree of 2^height leaves.
    fn subtree_root(&self, height: u32, index: u64) -> Option<Digest> {
        let (level, within) = (height / TILE_HEIGHT, height % TILE_HEIGHT);
        let first = usize::try_from(index.checked_shl(within)?).ok()?;
        Some(merkle_root(&self.hashes(level as usize, first, 1 << within)?))
    }

    /// Returns consecutive hashes of a level, or `None` if any is missing.
    fn hashes(&self, level: usize, first: usize, len: usize) -> Option<Cow<'_, [Digest]>> {
        let Some(upper) = level.checked_sub(1) else {
            let leaves: Vec<_> = self.leaves_from(first).take(len).collect();
            return (leaves.len() == len).then_some(Cow::Owned(leaves));
        };
        self.upper_levels.get(upper)?.get(first..first.checked_add(len)?).map(Cow::Borrowed)
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::crypto::merkle::MerkleTree;

    fn leaves(size: u64) -> Vec<Digest> {
        (0..size).map(|n| leaf_hash(&n.to_le_bytes())).collect()
    }

    fn tree(leaves: &[Digest]) -> BoardTree {
        let mut tree = BoardTree::new();
        for (index, leaf) in leaves.iter().enumerate() {
            assert_eq!(tree.push_leaf(*leaf), index as u64);
        }
        tree
    }

    #[test]
    fn known_answer() {
        let mut tree = BoardTree::new();
        assert_eq!(tree.root(), merkle_root(&[]));
        for entry in ["a", "b", "c"] {
            tree.push(entry.as_bytes());
        }
        assert_eq!(tree.root().to_string(), "36642e73c2540ab121e3a6bf9545b0a24982cd830eb13d3cd19de3ce6c021ec1");
    }

    #[test]
    fn a_tree_of_three_levels_of_tiles() {
        let leaves = leaves(70_000);
        let tree = tree(&leaves);
        assert_eq!(tree.root(), MerkleTree::new(leaves.clone()).root());
        let levels = std::iter::once(tree.leaves.len()).chain(tree.upper_levels.iter().map(Vec::len));
        assert_eq!(levels.collect::<Vec<_>>(), [70_000, 273, 1], "as the specification counts them");
        for size in [1, 255, 256, 257, 65_535, 65_536, 65_537, 69_999] {
            assert_eq!(tree.root_at(size), Some(merkle_root(&leaves[..size as usize])), "{size}");
        }
        assert_eq!(tree.root_at(70_001), None);
        for index in [0, 1, 255, 256, 65_535, 65_536, 69_999] {
            let proof = tree.prove(index, 70_000).unwrap();
            assert_eq!(Some(&proof), MerkleTree::new(leaves.clone()).prove(index as usize).as_ref());
        }
        for old in [1, 256, 65_536, 65_537, 70_000] {
            let proof = tree.prove_consistency(old, 70_000).unwrap();
            assert!(proof.verify(tree.root_at(old).unwrap(), tree.root()), "{old}");
        }
    }

    proptest! {
        #[test]
        fn proofs_are_those_of_the_plain_tree(size in 1u64..700, old in 1u64..700, pick in 0u64..700) {
            let all = leaves(size);
            let tree = tree(&all);
            let old = 1 + (old - 1) % size;
            let index = pick % old;
            let plain = MerkleTree::new(all[..old as usize].to_vec());
            prop_assert_eq!(tree.root_at(old), Some(plain.root()));
            prop_assert_eq!(tree.prove(index, old), plain.prove(index as usize));
            prop_assert_eq!(tree.prove(old, old), None);
            let proof = tree.prove_consistency(old, size).unwrap();
            prop_assert!(proof.verify(plain.root(), tree.root()));
            prop_assert_eq!(proof.hashes.is_empty(), old == size);
        }
    }
}
