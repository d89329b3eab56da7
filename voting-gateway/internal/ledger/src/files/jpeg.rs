//! A picture after re-encoding.

/// A baseline JPEG with three channels, and its size in pixels.
pub struct Jpeg {
    pub width: u16,
    pub height: u16,
    pub bytes: Vec<u8>,
}
