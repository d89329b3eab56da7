//! Choosing how a voter list is read, the notes on it, and the list of its voters' links.

use voting_core::testing::workbooks::{Value, xlsx};

use crate::support::server::Server;
use crate::support::{Person, assert_owner_only};

#[test]
fn notes_are_always_printed_and_their_options_give_the_right_roll() {
    let server = Server::start("");
    let secretary = server.administrator("secretary@example.org");
    let create = ["elections", "create", "--title", "Board", "--open", "--candidate", "Ada", "--candidate", "Bob"];
    secretary.run(&create).exits(0);
    let row = |cells: [&'static str; 4]| cells.map(Value::Text);
    let headings = row(["Card", "Name", "Email", "Status"]);
    let adults: [&[Value<'_>]; 5] = [
        &headings,
        &row(["K1", "Ann Lee", "lee@example.org", "active"]),
        &row(["K2", "Bo Lee", "lee@example.org", "active"]),
        &row(["K3", "Cy Fox", "cy@example.org", "it's resigned"]),
        &row(["Total", "3", "", ""]),
    ];
    let youth: [&[Value<'_>]; 2] = [&headings, &row(["K4", "Di Ng", "di.example.org", "active"])];
    let path = secretary.write("members.xlsx", xlsx(&[&adults, &youth]));
    let add = |options: &[&str]| secretary.run(&[&["voters", "add", "Board", &path], options].concat());

    let told = add(&["--quiet"]).exits(3).stderr;
    for advice in
        ["--sheet Sheet1 --sheet Sheet2", r"--skip 'Status=it'\''s resigned'", "--column Card=number", "looks like a total"]
    {
        assert!(told.contains(advice), "{advice}: {told}");
    }
    assert!(
        told.contains("may vote: `active` (2), `it's resigned` (1)") && told.contains("each of these: Status=active 'St"),
        "{told}"
    );
    add(&["--keep", "Stauts=active"]).exits(3).on_stderr("no column is called `Stauts`");

    let options = "--sheet Sheet1 --sheet Sheet2 --column Card=number --keep status=Active --correct Card=K4 Email=di@example.org";
    let options: Vec<&str> = options.split(' ').chain(["--skip", "Status=it's resigned", "--output", "json"]).collect();
    let preview = add(&[&options[..], &["--dry-run"]].concat()).exits(0).json();
    assert_eq!((preview["added"].as_u64(), preview["reading"]["left_out"].as_u64()), (Some(3), Some(2)), "{preview}");
    let added = add(&options).exits(0);
    assert!(added.stderr.contains("1 row is left out as you chose") && !added.stderr.contains("warning"), "{}", added.stderr);
    assert_eq!(added.json()["total"], 3);
    let ignored = &added.json()["ignored"];
    assert_eq!((ignored["row_count"].as_u64(), ignored["rows"][0]["row"].as_u64()), (Some(2), Some(4)), "{ignored}");
    assert_eq!(*ignored, preview["ignored"]);

    let as_text = &options[..options.len() - 2];
    add(as_text).exits(0).says("row 5 of Sheet1 (Total 3): it looks like a total");
    secretary.line("elections publish Board").exits(0);
    let next = add(&[as_text, &["--take", "Card=K3"]].concat()).exits(3).stderr;
    let (_, late) = next.split_once("voting voters late ").unwrap();
    assert!(late.contains("members.xlsx --sheet Sheet1 --sheet Sheet2 --column Card=number --keep status=Active --skip"), "{next}");
}

#[test]
fn links_and_the_roll_are_printed_or_saved_as_text_for_a_spreadsheet() {
    let server = Server::start("");
    let secretary = server.administrator("secretary@example.org");
    secretary.line("elections create --title Board --open --candidate Ada --candidate Bob").exits(0);
    let roll = "Member number,Name,Email,Address\n7,\"Lee, Zoë\",lee@example.org,\n8,=1+1,,1 High Street\n";
    secretary.with_stdin(roll, &["voters", "add", "Board", "-"]).exits(0);
    secretary.line("elections open Board").exits(3).says("announce it first: voting elections announce");
    secretary.line("voters list Board --not-voted").exits(2).says("does not say who has voted");
    secretary.line("elections publish Board").exits(0).says("is scheduled").says("voting voters links");
    secretary.line("voters invite Board").exits(3).says("no mail server").says("/app/mail-server").says("voting voters links");
    secretary.line("elections open Board").exits(0);

    let listed = secretary.json(&["voters", "links", "Board"]);
    let field = |row: usize, name: &str| listed["links"][row][name].as_str().unwrap().to_owned();
    let link = field(1, "link");
    secretary.line("voters links Board").exits(0).says(&format!("{link}  Lee, Zoë (7)"));
    Person::at(&server.url).run(&["vote", &link, "--choice", "Ada"]).exits(0);

    let path = secretary.path("links.csv");
    let save = |more: &[&str]| secretary.run(&[&["voters", "links", "Board", "--out", path.to_str().unwrap()], more].concat());
    save(&[]).exits(0).says("wrote 2 links");
    let expected = [
        "\u{feff}label,name,email,postal_address,code,link\r\n".to_owned(),
        format!("8,'=1+1,,1 High Street,{},{}\r\n", field(0, "code"), field(0, "link")),
        format!("7,\"Lee, Zoë\",lee@example.org,,{},{link}\r\n", field(1, "code")),
    ];
    assert_eq!(std::fs::read_to_string(&path).unwrap(), expected.concat());
    assert_owner_only(&path);
    save(&[]).exits(2).says("exists already");
    save(&["--force"]).exits(0);

    let labels = |options: &[&str]| -> Vec<String> {
        let listed = secretary.json(&[&["voters", "list", "Board"], options].concat());
        listed["voters"].as_array().unwrap().iter().map(|voter| voter["label"].as_str().unwrap().to_owned()).collect()
    };
    assert_eq!(labels(&["--voted"]), ["7"]);
    assert_eq!(labels(&["--no-address", "--not-voted"]), ["8"]);
    assert_eq!(labels(&["--not-invited", "--search", "lee"]), ["7"]);
    secretary.run(&["voters", "list", "Board", "--out", path.to_str().unwrap(), "--force"]).exits(0).says("wrote 2 voters");
    let expected = [
        "\u{feff}label,name,email,postal_address,language,weight,invitation,undeliverable,voted\r\n",
        "8,'=1+1,,1 High Street,,1,no-address,,no\r\n",
        "7,\"Lee, Zoë\",lee@example.org,,,1,not-sent,,yes\r\n",
    ];
    assert_eq!(std::fs::read_to_string(&path).unwrap(), expected.concat());

    // More than one page.
    secretary.line("elections create --title Large --open --candidate Ada --candidate Bob").exits(0);
    let roll: String = (0..250).map(|number| format!("member{number}@example.org\n")).collect();
    secretary.with_stdin(&roll, &["voters", "import", "Large", "-"]).exits(0);
    let listed = secretary.json(&["voters", "list", "Large"]);
    assert_eq!(listed["voters"].as_array().unwrap().len(), 250);
    assert!(listed["voters"][0]["has_voted"].is_null(), "a draft does not tell");
}
