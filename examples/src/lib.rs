//! Programs that embed the libraries, each in one file under `examples/`, each run by a test:
//!
//! ```sh
//! cargo run -p voting-examples --example count_file examples/data/council.blt
//! cargo run -p voting-examples --example hold_election
//! cargo run -p voting-examples --example hold_meeting meeting.bundle
//! cargo run -p voting-examples --example vote_remote GENESIS_DIGEST WALLET_FOLDER NAME < LINK
//! cargo run -p voting-examples --example membership_app examples/club.txt 3000
//! cargo run -p voting-examples --example mount_gateway
//! cargo run -p voting-examples --example own_seams
//! cargo run -p voting-examples --example embed_network
//! cargo run -p voting-examples --example verify_bundle
//! cargo run -p voting-examples --example own_store
//! cargo run -p voting-examples --example turnout REDIS_URL NAMESPACE ELECTION
//! ```
