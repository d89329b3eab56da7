//! Opens a page in the user's browser, if they sit at this machine.

use reqwest::Url;

/// The options that choose the browser.
#[derive(Debug, Clone, Copy, Default, clap::Args)]
#[group(id = "in_browser", multiple = false)]
pub(crate) struct Browser {
    /// Use the browser, even without a terminal or over SSH
    #[arg(long)]
    browser: bool,
    /// Only show the page and the code, for a browser on any device
    #[arg(long)]
    no_browser: bool,
}

impl Browser {
    /// Whether the user asked for a browser, here or on another device.
    pub(crate) const fn is_chosen(self) -> bool {
        self.browser || self.no_browser
    }

    /// Returns whether a browser was started.
    pub(crate) async fn open(self, page: Url) -> bool {
        self.may_open(|name| std::env::var_os(name).is_some_and(|value| !value.is_empty()))
            && matches!(tokio::task::spawn_blocking(move || webbrowser::open(page.as_str())).await, Ok(Ok(())))
    }

    /// Over SSH, the page would appear on somebody else's screen. Without a display, a text browser would hide the code.
    fn may_open(self, is_set: impl Fn(&str) -> bool) -> bool {
        let is_remote = ["SSH_CONNECTION", "SSH_TTY"].into_iter().any(&is_set);
        let has_display = cfg!(any(target_os = "macos", windows))
            || ["DISPLAY", "WAYLAND_DISPLAY", "WSL_DISTRO_NAME", "BROWSER"].into_iter().any(&is_set);
        !self.no_browser && has_display && (self.browser || !is_remote)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_browser_opens_only_where_the_user_sees_it() {
        let opens = |browser, no_browser, set: &[&str]| Browser { browser, no_browser }.may_open(|name| set.contains(&name));
        assert!(opens(false, false, &["DISPLAY"]) && opens(false, false, &["BROWSER"]));
        assert!(!opens(false, true, &["DISPLAY"]));
        assert!(!opens(false, false, &["DISPLAY", "SSH_CONNECTION"]));
        assert!(opens(true, false, &["DISPLAY", "SSH_CONNECTION"]));
        #[cfg(target_os = "linux")]
        assert!(!opens(true, false, &[]));
    }
}
