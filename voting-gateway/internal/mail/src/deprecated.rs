//! Former names, which released programs may still use.

impl crate::SmtpPostman {
    /// The former name of [`Self::check_connection`].
    #[deprecated(note = "renamed to `check_connection`")]
    pub async fn greet(&self) -> Result<(), crate::PostError> {
        self.check_connection().await
    }
}
