//! What the votes in the minutes' figures stand for.

/// The unit in which all votes and points are given, except those of a question that is counted by head.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Units {
    /// The roll's weights have this many decimals: with 2, a figure of 43275 is printed as 432.75.
    Decimals(u8),
    /// Nobody knows whether the weights had decimals. The figures are printed as they are, with a warning.
    Unknown,
}

impl Units {
    /// One unit is one vote.
    pub const WHOLE: Self = Self::Decimals(0);

    /// Moves the point of a figure such as `43275` or `1234.500`, so that it is in votes.
    pub(crate) fn in_votes(self, figure: &str) -> String {
        let Self::Decimals(places) = self else { return figure.to_owned() };
        let (whole, fraction) = figure.split_once('.').unwrap_or((figure, ""));
        let padded = format!("{whole:0>width$}", width = usize::from(places) + 1);
        let (whole, moved) = padded.split_at_checked(padded.len() - usize::from(places)).unwrap_or((&padded, ""));
        format!("{whole}.{moved}{fraction}")
    }
}
