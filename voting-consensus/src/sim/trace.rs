//! The events of a run, as JSON and as readable lines.

use serde::Serialize;

/// An event and its time.
#[derive(Debug, Clone, PartialEq, Serialize)]
pub struct TraceEvent {
    /// Milliseconds of simulated time since the start of the run.
    pub at_ms: u64,
    /// The event.
    #[serde(flatten)]
    pub what: EventKind,
}

/// An event of a run. Nodes have names such as `a0`; the second twin is `a0'`.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[serde(tag = "event", rename_all = "snake_case")]
#[non_exhaustive]
pub enum EventKind {
    /// The run begins. Always the first event.
    Run {
        /// The seed.
        seed: u64,
        /// Names of the nodes.
        nodes: Vec<String>,
        /// The nodes of the first epoch's authorities.
        authorities: Vec<String>,
        /// Votes of distinct authorities that make a certificate.
        quorum: u16,
        /// The leader policy.
        leader: String,
        /// Each liar's name and behaviour.
        liars: Vec<(String, &'static str)>,
    },
    /// A node starts, for the first time or again.
    Start {
        /// The node.
        node: String,
        /// Height of its last final block.
        height: u64,
        /// Records in its journal.
        journal: usize,
    },
    /// A node crashes.
    Crash {
        /// The node.
        node: String,
        /// The view that it was leading, if any.
        leads: Option<u64>,
        /// The cause, and how far its step had got.
        how: String,
    },
    /// A node enters the next epoch.
    Epoch {
        /// The node.
        node: String,
        /// Number of the epoch.
        epoch: u32,
        /// Its authorities, in their order.
        authorities: Vec<String>,
        /// Votes of distinct authorities that make a certificate.
        quorum: u16,
        /// The leader policy.
        leader: String,
    },
    /// A node enters a view.
    View {
        /// The node.
        node: String,
        /// The view.
        view: u64,
        /// The leader, as far as the node knows.
        leader: String,
    },
    /// A timer expires.
    Timer {
        /// The node.
        node: String,
        /// `leader`, `view`, `catch_up` or `standstill`.
        timer: &'static str,
        /// The view it is in.
        view: u64,
    },
    /// A node proposes a block.
    Proposal {
        /// The node.
        node: String,
        /// The view.
        view: u64,
        /// Height of the block.
        height: u64,
        /// The first 8 digits of the block's hash.
        block: String,
        /// View of its parent.
        parent_view: u64,
        /// Entries in it.
        entries: u32,
    },
    /// A node sends a vote for the first time.
    Vote {
        /// The node.
        node: String,
        /// `notarize`, `skip` or `finalize`.
        vote: &'static str,
        /// The view.
        view: u64,
        /// The first 8 digits of the block's hash.
        block: Option<String>,
    },
    /// A node assembles a certificate from votes.
    Certificate {
        /// The node.
        node: String,
        /// `notarize`, `skip` or `finalize`.
        vote: &'static str,
        /// The view.
        view: u64,
        /// The first 8 digits of the block's hash.
        block: Option<String>,
    },
    /// A block is final at a node.
    Final {
        /// The node.
        node: String,
        /// Height of the block.
        height: u64,
        /// Its view.
        view: u64,
        /// The first 8 digits of its hash.
        block: String,
        /// Entries in it.
        entries: u32,
    },
    /// A message from one node to another.
    Message {
        /// The sender.
        from: String,
        /// The recipient.
        to: String,
        /// `proposal`, `notarize`, `skip`, `finalize`, `certificate`, `hello`, `request_blocks`, `blocks`, `request_block`,
        /// `block`, `ask_view` or `in_view`.
        message: &'static str,
        /// The message's view, if it has one.
        view: Option<u64>,
        /// When it arrives, in milliseconds; absent if it is lost or cut off. A doubled message is two events.
        arrives_ms: Option<u64>,
    },
    /// A liar sends a false or late message. Lies by omission are not traced.
    Lie {
        /// The node.
        node: String,
        /// The kind of lie.
        what: &'static str,
    },
    /// A node proves that an authority contradicted itself.
    Evidence {
        /// The node.
        node: String,
        /// The authority accused.
        accused: String,
        /// The view of the contradictory votes.
        view: u64,
    },
    /// An act of the script: a fault or a submission. Crashes and lies have their own events.
    Fault {
        /// A description.
        what: String,
        /// `submit`, `wish`, `change`, `vote`, `whim`, `partition`, `disk_full`, `disk_lost`, `disk_slow`, `pause`, `clock`,
        /// `heal` or `lasting`. A `wish` is a request to lead, and a `whim` is a random election entry.
        kind: &'static str,
        /// The affected nodes. Empty if the act is not a fault.
        nodes: Vec<String>,
        /// How long it lasts, in milliseconds; absent if it does not end by itself.
        for_ms: Option<u64>,
    },
    /// An invariant is violated. Only `End` follows.
    Violation {
        /// The invariant, in words.
        rule: &'static str,
        /// The node, view or block that violated it.
        detail: String,
    },
    /// The run ends. Always the last event.
    End {
        /// The number of blocks that are final at any node.
        blocks: usize,
        /// The number of entries in those blocks.
        entries: usize,
    },
}

impl TraceEvent {
    /// Formats the event as a line with its time. Returns `None` for routine events, such as messages.
    #[must_use]
    pub fn line(&self) -> Option<String> {
        Some(format!("{:>8.3} s  {}", self.at_ms as f64 / 1_000.0, self.what.line()?))
    }
}

impl EventKind {
    /// Like [`TraceEvent::line`], without the time.
    #[must_use]
    pub fn line(&self) -> Option<String> {
        let counted = |entries: &u32| if *entries == 1 { "1 entry".to_owned() } else { format!("{entries} entries") };
        let of = |block: &Option<String>| block.as_ref().map_or(String::new(), |block| format!(" block {block}"));
        Some(match self {
            Self::Run { seed, nodes, authorities, quorum, leader, liars } => {
                let liars: Vec<_> = liars.iter().map(|(who, how)| format!("{who} lies ({how})")).collect();
                let liars = if liars.is_empty() { "nobody lies".to_owned() } else { liars.join(", ") };
                let later: Vec<_> = nodes.iter().filter(|node| !authorities.contains(node)).map(String::as_str).collect();
                let later = if later.is_empty() { String::new() } else { format!(" (and later {})", later.join(", ")) };
                let authorities = authorities.join(", ");
                format!("seed {seed}: {authorities}{later}; a quorum is {quorum}, leaders are {leader}; {liars}")
            }
            Self::Start { node, height: 0, journal: 0 | 1 } => format!("{node} starts"),
            Self::Start { node, height, journal } => {
                let plural = |number: u64| if number == 1 { "" } else { "s" };
                let (blocks, records) = (plural(*height), plural(*journal as u64));
                format!("{node} is back, with {height} final block{blocks} and {journal} record{records} in its journal")
            }
            Self::Crash { node, leads: Some(view), how } => format!("{node} (leader of view {view}) is killed {how}"),
            Self::Crash { node, leads: None, how } => format!("{node} is killed {how}"),
            Self::Epoch { node, epoch, authorities, quorum, leader } => {
                format!("{node} enters epoch {epoch} of {}; a quorum is {quorum}, leaders are {leader}", authorities.join(", "))
            }
            Self::View { node, view, leader } if node == leader => format!("{node} enters view {view}, which it leads"),
            Self::View { node, view, leader } => format!("{node} enters view {view}, led by {leader}"),
            Self::Timer { node, timer, view } => match *timer {
                "leader" => format!("{node} has waited long enough for a proposal in view {view}"),
                "view" => format!("{node} has waited long enough for view {view} to end"),
                _ => return None,
            },
            Self::Proposal { node, view, height, block, parent_view, entries } => {
                let on = match parent_view {
                    0 => "on genesis".to_owned(),
                    parent_view => format!("on the block of view {parent_view}"),
                };
                format!("{node} proposes block {block} in view {view}: height {height}, {}, {on}", counted(entries))
            }
            Self::Vote { node, vote: "skip", view, .. } => format!("{node} votes to skip view {view}"),
            Self::Vote { node, vote, view, block } => format!("{node} votes to {vote}{} in view {view}", of(block)),
            Self::Certificate { node, vote: "skip", view, .. } => format!("{node} has a quorum to skip view {view}"),
            Self::Certificate { node, vote, view, block } => format!("{node} has a quorum to {vote}{} in view {view}", of(block)),
            Self::Final { node, height, view, block, entries } => {
                format!("{node} makes block {block} of view {view} final: height {height}, {}", counted(entries))
            }
            Self::Lie { node, what } => format!("{node} lies: {what}"),
            Self::Evidence { node, accused, view } => format!("{node} proves that {accused} contradicted itself in view {view}"),
            Self::Fault { what, .. } => what.clone(),
            Self::Violation { rule, detail } => format!("BROKEN: {rule}: {detail}"),
            Self::End { blocks, entries } => format!("the end: {blocks} blocks are final, with {entries} entries"),
            Self::Message { .. } => return None,
        })
    }
}
