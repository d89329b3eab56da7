//! Limits that the state machine enforces. They are consensus rules: changing one changes which blocks are valid.

/// Maximum number of elections in a chain. Bounds the cost of computing the state root.
pub const MAX_ELECTIONS: usize = 100_000;

/// Maximum number of key replacements per voter: enough for every device of a large household, but too few to flood the ledger.
pub const MAX_KEY_REPLACEMENTS: u8 = 20;

/// Maximum number of challenges per voter key. Each takes as much ledger space as a cast ballot.
pub const MAX_CHALLENGES: u16 = 20;

/// Maximum number of times that a trustee may begin to mix one list. The ledger keeps abandoned attempts too.
pub const MAX_MIX_ATTEMPTS: u8 = 3;

/// Maximum number of one election's mix steps in a block. Each takes about 25 ms, and other elections must go on.
pub const MAX_MIX_STEPS_PER_BLOCK: u8 = 4;

/// Maximum number of voters in one election who vote on paper. Every authority holds the marks in memory, and settles them in one block.
pub const MAX_PAPER_MARKS: usize = 100_000;

/// Maximum number of tellers per contest: two, and others who recount when they differ.
pub const MAX_TELLERS: usize = 10;

/// Maximum size of the roll of a meeting, or of an election with proxies. Every authority holds the attendance in memory.
pub const MAX_MEETING_ROLL: u64 = 100_000;

/// Maximum number of votes in one meeting. Every act on one of them looks at the others.
pub const MAX_VOTES: usize = 1_000;

/// Maximum number of corrections in one election. They are for typos, and every page that shows the ballot loads them all.
pub const MAX_CORRECTIONS: u32 = 100;

/// Maximum number of proceedings in one meeting. Every authority holds them in memory.
pub const MAX_PROCEEDINGS: u32 = 10_000;
/// Maximum number of people in one meeting who hold proxies without being members.
pub const MAX_REPRESENTATIVES: usize = 100;
/// Maximum number of keys of one such person. Each is a proceeding, and all of them together must leave room for decisions.
pub const MAX_REPRESENTATIVE_KEYS: u8 = 50;
/// Maximum number of one member's arrivals, departures, grants and revocations.
pub const MAX_STEPS_PER_MEMBER: u32 = 200;

/// Maximum number of key replacements per member of a meeting, where a shared tablet makes a new key for every vote.
pub const MAX_MEETING_KEY_REPLACEMENTS: u8 = 200;

/// Maximum number of voters who can be struck from one roll. Every copy of the state keeps them in memory.
pub const MAX_STRUCK: u64 = 10_000;
