//! Decodes JPEG, PNG and WebP. The format is told from the bytes, and the size is checked before any pixel is decoded.

use std::io::Cursor;
use std::ops::Range;

use image_webp::WebPDecoder;
use zune_jpeg::JpegDecoder;
use zune_jpeg::zune_core::bytestream::ZCursor;
use zune_jpeg::zune_core::colorspace::ColorSpace;
use zune_jpeg::zune_core::options::DecoderOptions;
use zune_png::PngDecoder;

use super::orientation::Orientation;
use super::png;
use crate::files::error::FileError;

/// The cameras of phones. Decoding takes about three bytes per pixel, or nine if the file is progressive.
const MAX_JPEG_MEGAPIXELS: usize = 50;
/// A PNG can take 24 bytes per pixel to decode, and cameras write neither that nor WebP.
const MAX_OTHER_MEGAPIXELS: usize = 16;
/// A camera of "50 megapixels" has up to 8192 by 6144, so a megapixel is taken generously.
const MEGAPIXEL: usize = 1024 * 1024;
/// An SVG may begin with a declaration and comments.
const SVG_WITHIN_BYTES: usize = 1_024;
const JPEG_START: [u8; 2] = [0xff, 0xd8];
const JPEG_END: [u8; 2] = [0xff, 0xd9];

/// A decoded picture, with at least one pixel.
pub(super) struct Picture {
    pub(super) width: usize,
    pub(super) height: usize,
    pub(super) orientation: Orientation,
    /// Its ICC profile.
    pub(super) profile: Option<Vec<u8>>,
    pub(super) is_cmyk: bool,
    /// Bytes per pixel: grey or RGB, and perhaps alpha; or four inks.
    channels: usize,
    samples: Vec<u8>,
}

impl Picture {
    fn new((width, height): (usize, usize), samples: Vec<u8>, exif: Option<&Vec<u8>>) -> Result<Self, FileError> {
        let channels = samples.len().checked_div(width * height).filter(|channels| (1..=4).contains(channels));
        let orientation = exif.map(|exif| Orientation::of_exif(exif)).unwrap_or_default();
        Ok(Self {
            width,
            height,
            orientation,
            profile: None,
            is_cmyk: false,
            channels: channels.ok_or(FileError::Damaged)?,
            samples,
        })
    }

    /// Returns some pixels of a row.
    pub(super) fn pixels(&self, row: usize, columns: Range<usize>) -> impl Iterator<Item = &[u8]> {
        let offset = |column| (row * self.width + column) * self.channels;
        self.samples[offset(columns.start)..offset(columns.end)].chunks_exact(self.channels)
    }
}

pub(super) fn decode(bytes: &[u8]) -> Result<Picture, FileError> {
    // Careless download scripts put blank lines before a file.
    let blanks = bytes.iter().take_while(|byte| **byte == 0 || byte.is_ascii_whitespace()).count();
    if let Some(segments) = bytes[blanks..].strip_prefix(&JPEG_START) {
        return decode_jpeg(segments);
    }
    match bytes {
        [0x89, b'P', b'N', b'G', ..] => decode_png(bytes),
        [b'R', b'I', b'F', b'F', _, _, _, _, b'W', b'E', b'B', b'P', ..] => decode_webp(bytes),
        [_, _, _, _, b'f', b't', b'y', b'p', ..] => Err(FileError::Unsupported(
            "the server cannot read HEIC or AVIF pictures: export the photo as a JPEG, or upload it with Safari, which converts it",
        )),
        _ if bytes.windows(4).take(SVG_WITHIN_BYTES).any(|window| window == b"<svg") => Err(FileError::Unsupported(
            "the server cannot read SVG drawings: export it as a PNG, or upload it in a browser, which converts it",
        )),
        _ => Err(FileError::Unsupported("this is not a JPEG, PNG or WebP picture: open it and export it as a JPEG")),
    }
}

/// `segments` is all that follows the start marker.
fn decode_jpeg(segments: &[u8]) -> Result<Picture, FileError> {
    let spare = segments.iter().take_while(|byte| **byte != 0xff).count();
    let mut bytes = [&JPEG_START[..], &segments[spare..]].concat();
    // Some cameras write no end marker. Only the marker shows that a progressive file is whole, but others end with their last pixel.
    let is_progressive = jpeg_headers(&bytes)?.info().is_none_or(|info| info.sof.is_progressive());
    if !is_progressive {
        bytes.extend(JPEG_END);
    }
    let mut decoder = jpeg_headers(&bytes)?;
    // The decoder's own conversion of inks knows nothing of the profile.
    let is_cmyk = matches!(decoder.input_colorspace(), Some(ColorSpace::CMYK | ColorSpace::YCCK));
    let colours = if is_cmyk { ColorSpace::CMYK } else { ColorSpace::RGB };
    // Otherwise a file that was cut off would be filled up with grey.
    let strict = decoder.options().set_strict_mode(true).jpeg_set_out_colorspace(colours);
    decoder.set_options(strict);
    let size = check_size(decoder.dimensions(), MAX_JPEG_MEGAPIXELS)?;
    let picture = Picture::new(size, decoder.decode().map_err(damaged)?, decoder.exif())?;
    Ok(Picture { profile: decoder.icc_profile(), is_cmyk, ..picture })
}

/// Reads the headers leniently, because some cameras leave spare bytes between them.
fn jpeg_headers(bytes: &[u8]) -> Result<JpegDecoder<ZCursor<&[u8]>>, FileError> {
    let mut decoder = JpegDecoder::new_with_options(ZCursor::new(bytes), of_any_size().set_strict_mode(false));
    decoder.decode_headers().map_err(damaged)?;
    Ok(decoder)
}

fn decode_png(bytes: &[u8]) -> Result<Picture, FileError> {
    let bare = png::without_extras(bytes).ok_or(FileError::Damaged)?;
    let mut decoder = PngDecoder::new_with_options(ZCursor::new(&bare[..]), of_any_size().png_set_strip_to_8bit(true));
    decoder.decode_headers().map_err(damaged)?;
    let size = check_size(decoder.dimensions(), MAX_OTHER_MEGAPIXELS)?;
    let picture = Picture::new(size, decoder.decode_raw().map_err(damaged)?, decoder.info().and_then(|info| info.exif.as_ref()))?;
    Ok(Picture { profile: png::profile(bytes), ..picture })
}

fn decode_webp(bytes: &[u8]) -> Result<Picture, FileError> {
    let mut decoder = WebPDecoder::new(Cursor::new(bytes)).map_err(damaged)?;
    // A chunk may claim any length.
    decoder.set_memory_limit(bytes.len());
    let (width, height) = decoder.dimensions();
    let size = check_size(Some((width as usize, height as usize)), MAX_OTHER_MEGAPIXELS)?;
    let mut samples = vec![0; decoder.output_buffer_size().ok_or(FileError::Damaged)?];
    decoder.read_image(&mut samples).map_err(damaged)?;
    let picture = Picture::new(size, samples, decoder.exif_metadata().ok().flatten().as_ref())?;
    Ok(Picture { profile: decoder.icc_profile().ok().flatten(), ..picture })
}

/// Leaves the size to [`check_size`], whose error says what to do.
fn of_any_size() -> DecoderOptions {
    DecoderOptions::default().set_max_width(usize::MAX).set_max_height(usize::MAX)
}

fn check_size(size: Option<(usize, usize)>, megapixels: usize) -> Result<(usize, usize), FileError> {
    let (width, height) = size.ok_or(FileError::Damaged)?;
    if width.saturating_mul(height) > megapixels * MEGAPIXEL {
        return Err(FileError::TooManyPixels { width, height, megapixels });
    }
    Ok((width, height))
}

fn damaged(error: impl std::fmt::Debug) -> FileError {
    tracing::debug!(?error, "a photo cannot be decoded");
    FileError::Damaged
}
