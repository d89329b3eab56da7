//! What a chair is told of a vote's own rules while they can still be changed.

use crate::support::Person;
use crate::support::server::Server;
use crate::support::terminal::typed;

const MEMBERS: &str = "Member no;Name;Weight\n17;Ann Lee;5\n18;Bo Lind;1\n19;Cy Lund;1\n";

fn chair_of_spring(server: &Server) -> Person {
    let chair = server.administrator("chair@example.org");
    chair.line("meetings create --title Spring").exits(0);
    chair.with_stdin(MEMBERS, &["voters", "add", "Spring", "-"]).exits(0);
    chair
}

#[test]
fn a_terminal_asks_before_an_announced_agenda_publishes_a_nominees_employer() {
    const ASK: &str = "meetings ask Spring --later --by-name --title Board --at-most employer=1";
    const QUESTION: &str = "Have they agreed?";
    let server = Server::start("");
    let chair = chair_of_spring(&server);
    chair.line(&format!("{ASK} --nominated")).exits(0);
    chair.line("nominations call Spring --closes +14d").exits(0);
    for (number, member) in [(1, 17), (2, 18)] {
        chair.line(&format!("nominations propose Spring --voter {member}")).exits(0);
        chair.line(&format!("nominations accept Spring {number} --on-paper")).exits(0);
        chair.line(&format!("nominations admit Spring {number}")).exits(0);
    }
    chair.line("nominations close Spring --early --yes").exits(0);
    chair.line("meetings announce Spring").exits(0);
    let vote = chair.json(&["meetings", "show", "Spring"])["votes"][0]["id"].as_str().unwrap().to_owned();
    let is_public = |employer: &str| chair.json(&["elections", "show", &vote])["contests"].to_string().contains(employer);
    let labels = chair.write("labels.csv", "name,employer\nAnn Lee,Acme\nBo Lind,Globex\n");
    let mut args: Vec<&str> = ASK.split(' ').collect();
    args.extend(["--replace", "Board", "--candidate", "Ann Lee", "--candidate", "Bo Lind", "--labels", &labels]);

    let declined = typed(&chair, &args, &[(QUESTION, "n\n")]).exits(2);
    declined.says("Ann Lee (employer=Acme), Bo Lind (employer=Globex)").says("nothing was saved");
    assert!(!is_public("Acme"));
    typed(&chair, &args, &[(QUESTION, "y\n")]).exits(0);
    assert!(is_public("Acme"));
    let again = typed(&chair, &args, &[(QUESTION, "n\n")]).exits(0);
    assert!(!again.stdout.contains(QUESTION), "those labels are public already");

    // A script that was written against a release has to add such labels too.
    chair.write("labels.csv", "name,employer\nAnn Lee,Acme\nBo Lind,Initech\n");
    chair.run(&args).exits(0).on_stderr("Bo Lind was not asked about the label “employer=Initech”");
    assert!(is_public("Initech"));
}

#[test]
fn a_chair_is_warned_of_a_quorum_that_may_have_been_one_of_weight() {
    const WARNING: &str = "The quorum counts voters, not their weight";
    const ASK: &str = "meetings ask Spring --later --by-name --by-head --motion";
    let server = Server::start("");
    let chair = chair_of_spring(&server);
    // This is what 0.1.3 saved for `--by-head --quorum 60 --quorum-of weight`.
    let older = chair.write("older.toml", "conditions = [{ measure = 'turnout', needs = '60/100' }]");
    chair.line(&format!("{ASK} --title Boat --rules {older}")).exits(0);
    chair.line(&format!("{ASK} --title Pier --quorum 60")).exits(0);
    chair.line("meetings open Spring").exits(0);
    chair.line("meetings check-in Spring 17 18 19").exits(0);

    let today = chair.line("meetings open-vote Spring Pier").exits(0);
    assert!(!today.stderr.contains(WARNING), "{}", today.stderr);
    assert!(!today.stdout.contains("none required"), "it has a quorum of its own: {}", today.stdout);
    chair.line("meetings close-vote Spring Pier --yes").exits(0);
    chair.line("meetings open-vote Spring Boat").exits(0).on_stderr(WARNING);
}
