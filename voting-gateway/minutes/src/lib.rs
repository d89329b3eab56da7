#![doc = include_str!("../README.md")]

mod document;
mod font;
mod held;
mod language;
mod layout;
mod model;
mod pages;
mod particulars;
mod pdf;
mod units;
mod wording;

pub use font::FontError;
pub use held::HeldVote;
pub use language::Language;
pub use model::*;
pub use particulars::Particulars;
pub use units::Units;

impl Minutes {
    /// Returns the minutes as a PDF on A4 pages. The same input gives the same bytes.
    ///
    /// # Errors
    /// [`FontError`] if this crate was built with damaged fonts.
    pub fn to_pdf(&self, language: Language) -> Result<Vec<u8>, FontError> {
        self.to_pdf_with(language, &Particulars::default())
    }

    /// Like [`Self::to_pdf`], with these particulars.
    ///
    /// # Errors
    /// [`FontError`] if this crate was built with damaged fonts.
    pub fn to_pdf_with(&self, language: Language, particulars: &Particulars) -> Result<Vec<u8>, FontError> {
        let (texts, fonts) = (language.0, font::Fonts::new()?);
        let document = wording::document(self, particulars, texts);
        let page_label =
            |page: usize, pages: usize| texts.say("minutes-page", &[("page", &page.to_string()), ("pages", &pages.to_string())]);
        let pages = layout::pages(&document, &self.organisation, &fonts, page_label);
        pdf::write(&pages, &fonts, &self.organisation, &document.title, language.tag())
    }
}
