//! The command that recounts a meeting's vote under its own rules.

use super::commands::{Member, spring};
use crate::support::network::Network;

#[test]
fn a_recount_tells_all_members_from_those_present() {
    let network = Network::start();
    let admin = network.person("admin");
    let id = spring(&admin, "--by-name");
    admin.line("meetings open Spring").exits(0);
    admin.line("meetings check-in Spring 1 2 3 4").exits(0);
    let members: [Member; 3] = Member::all(&admin, &id);
    for (base, roll, is_carried) in [("entitled", "--roll 6", false), ("present", "--roll 4", true)] {
        let rules = admin.write("two-thirds.toml", format!("conditions = [{{ measure = 'votes', needs = '2/3', of = '{base}' }}]"));
        admin.line(&format!("meetings ask Spring --title {base} --motion --rules {rules}")).exits(0);
        for member in &members {
            member.line("vote LINK --choice For").exits(0);
        }
        admin.line("meetings close-vote Spring").exits(0);
        let file = admin.path(&format!("{base}.csv")).display().to_string();
        let exported = admin.json(&["export", "Spring", "--vote", base, "--format", "csv", "-o", &file]);
        let count = exported["command"].as_str().and_then(|command| command.strip_prefix("voting ")).unwrap_or_default();
        assert!(count.contains(roll), "{exported}");
        assert_eq!(admin.line(&format!("{count} --output json")).exits(0).json()["carried"], is_carried, "{count}");
    }
}

#[test]
fn a_cancelled_vote_gets_no_recount() {
    let network = Network::start();
    let admin = network.person("admin");
    let id = spring(&admin, "--by-name");
    admin.line("meetings open Spring").exits(0);
    admin.line("meetings check-in Spring 1 2 3 4").exits(0);
    let [member]: [Member; 1] = Member::all(&admin, &id);
    admin.line("meetings ask Spring --title Shed --motion").exits(0);
    member.line("vote LINK --choice For").exits(0);
    admin.line("meetings close Spring --yes").says("members are still voting on `Shed`");
    admin.line("meetings cancel-vote Spring --reason Typo --yes").exits(0);
    let file = admin.path("shed.csv").display().to_string();
    admin.line(&format!("export Spring --vote Shed --format csv -o {file}")).exits(2).says("was cancelled");
}
