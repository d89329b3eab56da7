//! The attendance list that may be kept after an erasure.

use crate::support::network::Network;

#[test]
fn the_list_for_the_files_says_who_attended_and_not_when() {
    let network = Network::start();
    let admin = network.person("admin");
    admin.line("meetings create --title Spring --by-name --proxies 2").exits(0);
    admin.with_stdin("Member no,Name\n1,Ann\n2,Ben\n3,Cem\n4,Dan\n", &["voters", "add", "Spring", "-"]).exits(0);
    for step in ["open Spring", "proxy Spring 3 --holder 2", "check-in Spring 2 1", "check-out Spring 2"] {
        admin.line(&format!("meetings {step}")).exits(0);
    }
    admin.line("meetings check-in Spring 3 4 66").exits(3).says("recorded so far: nobody; not recorded: 3, 4");
    let list = admin.line("meetings attendance Spring").exits(0).stdout;
    let rows: Vec<_> = list.lines().skip(1).collect();
    assert_eq!(rows, ["1,Ann,1,present,,,,,0", "2,Ben,1,present,,,,,1", "3,Cem,1,represented,,,2,Ben,0", "4,Dan,1,absent,,,,,0"]);
    admin.line("meetings attendance Spring --with-times").exits(0).says("2,Ben,1,absent,20").says("delete this list");

    admin.line("meetings close Spring").exits(0);
    admin.line("meetings erase Spring --yes").exits(0);
    assert_eq!(admin.line("meetings attendance Spring").exits(3).says("list was erased").stdout, "");
}
