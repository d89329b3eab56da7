//! What a new election takes from an earlier one's trustees: their names, without their keys.

use voting_core::election::{ElectionDefinition, SERVER_TRUSTEE, Secrecy, Trustee, Trustees};

use super::service::Elections;

impl Elections {
    /// Invites a copy's trustees again, except the office's `standing` ones. The others may have lost their keys, or deleted them as
    /// an erasure asks them to. The server makes a new key when the draft is defined.
    pub fn invite_again(&self, definition: &mut ElectionDefinition, standing: Option<&Trustees>) {
        let invitations = self.invitations(definition.id);
        let Secrecy::Sealed(trustees) = &mut definition.secrecy else { return };
        let is_standing =
            |trustee: &Trustee| trustee.name != SERVER_TRUSTEE && standing.is_some_and(|all| all.trustees.contains(trustee));
        for trustee in trustees.trustees.iter_mut().filter(|trustee| !is_standing(trustee)) {
            trustee.key = invitations.placeholder(&trustee.name);
        }
    }
}
