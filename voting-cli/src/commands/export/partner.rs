//! Exports the partner's own copy of a bundle.

use serde_json::json;
use voting_client::partner::GuardedLink;
use voting_core::Digest;

use super::{Args, Contents};
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::output::fields;
use crate::partner::{Titles, describe_standing};
use crate::{bundle, units};

pub(super) async fn save(args: &Args, link: &GuardedLink, context: &Context) -> Result<()> {
    if args.format != Contents::Bundle || args.vote.is_some() || args.to_newest_block {
        let next = "leave --format, --vote and --to-newest-block out, or export from the server that runs the election";
        return Err(CliError::usage("a partner has only the whole bundle", next));
    }
    let mut client = context.client_at(&link.server)?;
    if let Some(pass) = &link.pass {
        client = client.with_pass(pass);
    }
    let (guarded, path) = (client.guarded(link.election), &args.out);
    let page = guarded.show().await.map_err(|error| explain(error.into()))?;
    let titles: Titles = page.counts.iter().map(|count| (count.id.clone(), count.title.clone())).collect();
    let genesis: Digest = page.genesis.parse().map_err(|_| client.malformed("the digest of the genesis is malformed"))?;
    let (length, hash) = bundle::save(guarded.export().await?, path, context).await?;
    let scale = page.counts.iter().find_map(|count| count.result.as_ref()).map(|result| result.units.scale());
    let option = scale.map(units::verify_option).unwrap_or_default();
    let answer = json!({
        "election": link.election, "file": path, "bytes": length, "sha256": hash, "genesis": genesis, "standing": page.standing,
    });
    context.out.result(&answer, || {
        let rows = [
            ("file", path.display().to_string()),
            ("bytes", length.to_string()),
            ("sha256", hash.clone()),
            ("kept by", format!("{} ({})", page.partner_name, client.address())),
        ];
        let standing: Vec<String> =
            describe_standing(&page.partner_name, &page.standing, &titles).into_iter().map(|line| line + "\n").collect();
        format!(
            "{}{}Check it with: voting verify {} --genesis {genesis}{option}\n",
            fields(&rows),
            standing.concat(),
            path.display()
        )
    })
}

fn explain(error: CliError) -> CliError {
    let next = "use the whole link, in single quotes: if the election is for members only, it ends in #pass=…";
    if error.has_code("unknown_election") { CliError { next: next.to_owned(), ..error } } else { error }
}
