//! Compact forms of blocks, statements and steps, which keep the model's states small.

/// A block's number, with the facts that properties need. Number 0 is genesis.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct BlockName {
    pub(crate) number: u16,
    pub(crate) view: u8,
    pub(crate) parent: u16,
    pub(crate) parent_view: u8,
}

impl BlockName {
    pub(crate) const GENESIS: Self = Self { number: 0, view: 0, parent: 0, parent_view: 0 };

    /// Whether any view lies between this block and its parent.
    pub(crate) const fn skips(&self) -> bool {
        self.parent_view + 1 < self.view
    }
}

/// A statement.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum CompactStatement {
    Notarize(BlockName),
    Skip(u8),
    Finalize(BlockName),
}

impl CompactStatement {
    pub(crate) const fn view(&self) -> u8 {
        match self {
            Self::Notarize(block) | Self::Finalize(block) => block.view,
            Self::Skip(view) => *view,
        }
    }

    /// Whether signing both statements is a contradiction.
    pub(crate) fn contradicts(&self, other: &Self) -> bool {
        match (self, other) {
            (Self::Notarize(one), Self::Notarize(two)) | (Self::Finalize(one), Self::Finalize(two)) => {
                one.view == two.view && one.number != two.number
            }
            (Self::Skip(view), Self::Finalize(block)) | (Self::Finalize(block), Self::Skip(view)) => *view == block.view,
            _ => false,
        }
    }
}

/// An event at an honest authority.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Step {
    /// The view timer expires.
    Timeout,
    /// The host finishes building the requested block.
    Build,
    /// The authority crashes and recovers from its disk.
    Restart,
    /// The proposal with this number arrives.
    Proposal(u16),
    /// Votes for one statement arrive, by the authorities in the mask, in ascending order with the liar's last.
    Votes { word: CompactStatement, by: u8 },
    /// Two contradictory votes of the liar arrive.
    Exposure(u8),
    /// A certificate arrives.
    Certificate(CompactStatement),
    /// A requested block arrives.
    Block(BlockName),
    /// Final blocks up to this one arrive, with the certificate of the last.
    Chain(u16),
}
