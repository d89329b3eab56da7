//! Decides when a certificate that somebody else renews is worth a warning.

use std::time::Duration;

/// The earliest warning. Tools that renew certificates start a month ahead.
const MAX_WARNING: Duration = Duration::from_secs(14 * 86_400);

/// Whether a certificate should have been renewed by now. Some last only six days, so a fixed number of days would not do.
pub fn is_renewal_overdue(lifetime: Duration, left: Duration) -> bool {
    left <= MAX_WARNING.min(lifetime / 6)
}
