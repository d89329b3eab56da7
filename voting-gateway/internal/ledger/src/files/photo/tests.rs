use image_webp::WebPEncoder;
use miniz_oxide::deflate::compress_to_vec_zlib;
use zune_jpeg::JpegDecoder;
use zune_jpeg::zune_core::bytestream::ZCursor;

use super::*;

const SIDE: usize = 32;
const CLEAR: [u8; 4] = [0; 4];
const WHITE: [u8; 4] = [255; 4];
const BLACK: [u8; 4] = [0, 0, 0, 255];
const RED: [u8; 4] = [200, 0, 0, 255];

/// An ICC profile with these tags.
fn profile(class_and_spaces: &[u8; 12], tags: &[(&[u8; 4], Vec<u8>)]) -> Vec<u8> {
    let (start, mut table, mut data) = (132 + 12 * tags.len(), Vec::<u8>::new(), Vec::<u8>::new());
    for (name, tag) in tags {
        table.extend([**name, ((start + data.len()) as u32).to_be_bytes(), (tag.len() as u32).to_be_bytes()].concat());
        data.extend_from_slice(tag);
    }
    let mut header = [0_u8; 128];
    header[..4].copy_from_slice(&((start + data.len()) as u32).to_be_bytes());
    header[12..24].copy_from_slice(class_and_spaces);
    header[36..40].copy_from_slice(b"acsp");
    [&header[..], &(tags.len() as u32).to_be_bytes()[..], &table[..], &data[..]].concat()
}

/// A curve whose gamma is given in 256ths.
fn gamma(value: u16) -> Vec<u8> {
    [&b"curv\0\0\0\0\0\0\0\x01"[..], &value.to_be_bytes()[..], &[0_u8; 2][..]].concat()
}

/// ProPhoto RGB.
fn wide_profile() -> Vec<u8> {
    let point = |xyz: [f64; 3]| -> Vec<u8> {
        b"XYZ \0\0\0\0".iter().copied().chain(xyz.into_iter().flat_map(|value| ((value * 65_536.0) as i32).to_be_bytes())).collect()
    };
    let tags = [
        (b"rXYZ", point([0.7977, 0.288, 0.0])),
        (b"gXYZ", point([0.1352, 0.7119, 0.0])),
        (b"bXYZ", point([0.0313, 0.0001, 0.8249])),
        (b"rTRC", gamma(461)),
        (b"gTRC", gamma(461)),
        (b"bTRC", gamma(461)),
    ];
    profile(b"mntrRGB XYZ ", &tags)
}

/// A press whose cyan ink is a middle grey.
fn press_profile() -> Vec<u8> {
    let mut table = b"mft1\0\0\0\0\x04\x03\x02\0".to_vec();
    table.extend([0_u8; 36]);
    table.extend((0..4).flat_map(|_| 0..=u8::MAX));
    table.extend((0..16).flat_map(|corner| [if corner < 8 { 255_u8 } else { 128 }, 128, 128]));
    table.extend((0..3).flat_map(|_| 0..=u8::MAX));
    profile(b"prtrCMYKLab ", &[(b"A2B0", table)])
}

fn jpeg(pixel: &[u8], kind: ColorType, profile: &[u8]) -> Vec<u8> {
    let mut bytes = Vec::new();
    let mut encoder = Encoder::new(&mut bytes, 100);
    if !profile.is_empty() {
        encoder.add_icc_profile(profile).unwrap();
    }
    encoder.encode(&pixel.repeat(SIDE * SIDE), SIDE as u16, SIDE as u16, kind).unwrap();
    bytes
}

/// One pixel, with a profile. The decoder does not look at checksums.
fn png([red, green, blue]: [u8; 3], profile: &[u8]) -> Vec<u8> {
    let chunk = |kind: &[u8], data: &[u8]| [&(data.len() as u32).to_be_bytes()[..], kind, data, &[0_u8; 4][..]].concat();
    [
        b"\x89PNG\r\n\x1a\n".to_vec(),
        chunk(b"IHDR", &[0, 0, 0, 1, 0, 0, 0, 1, 8, 2, 0, 0, 0]),
        chunk(b"iCCP", &[b"name\0\0".to_vec(), compress_to_vec_zlib(profile, 1)].concat()),
        chunk(b"IDAT", &compress_to_vec_zlib(&[0, red, green, blue], 1)),
        chunk(b"IEND", &[]),
    ]
    .concat()
}

/// Upright stripes of equal width.
fn webp(stripes: &[[u8; 4]], profile: Vec<u8>) -> Vec<u8> {
    let pixels: Vec<u8> = (0..SIDE * SIDE).flat_map(|at| stripes[at % SIDE * stripes.len() / SIDE]).collect();
    let mut bytes = Vec::new();
    let mut encoder = WebPEncoder::new(&mut bytes);
    encoder.set_icc_profile(profile);
    encoder.encode(&pixels, SIDE as u32, SIDE as u32, image_webp::ColorType::Rgba8).unwrap();
    bytes
}

/// Checks the colour that is stored at some percentage of the width, halfway down.
#[track_caller]
fn shows(upload: &[u8], format: &Format, percent: usize, expected: [u8; 3]) {
    let Jpeg { width, height, bytes } = re_encode(upload, format).unwrap();
    let (width, height) = (usize::from(width), usize::from(height));
    let pixels = JpegDecoder::new(ZCursor::new(&bytes[..])).decode().unwrap();
    let pixel = &pixels[(height / 2 * width + width * percent / 100) * 3..][..3];
    assert!(pixel.iter().zip(expected).all(|(got, wanted)| got.abs_diff(wanted) < 12), "{pixel:?}, not {expected:?}");
}

#[test]
fn colours_are_converted_by_the_profile() {
    let (dull, skin) = ([186, 162, 128], [224, 172, 140]);
    shows(&jpeg(&dull, ColorType::Rgb, &wide_profile()), &PHOTO, 50, skin);
    shows(&png(dull, &wide_profile()), &PHOTO, 50, skin);
    shows(&webp(&[[186, 162, 128, 255]], wide_profile()), &LOGO, 50, skin);
    shows(&jpeg(&[128], ColorType::Luma, &profile(b"mntrGRAYXYZ ", &[(b"kTRC", gamma(256))])), &PHOTO, 50, [188; 3]);
    shows(&jpeg(&[255, 0, 0, 0], ColorType::CmykAsYcck, &press_profile()), &PHOTO, 50, [119; 3]);
}

#[test]
fn a_profile_that_does_not_fit_is_ignored() {
    let dull = [186, 162, 128];
    for profile in [press_profile(), profile(b"mntrGRAYXYZ ", &[(b"kTRC", gamma(256))]), wide_profile()[..150].to_vec()] {
        shows(&jpeg(&dull, ColorType::Rgb, &profile), &PHOTO, 50, dull);
    }
    for kind in [ColorType::Cmyk, ColorType::CmykAsYcck] {
        shows(&jpeg(&[255, 0, 0, 55], kind, &wide_profile()), &PHOTO, 50, [0, 200, 200]);
    }
}

#[test]
fn spare_bytes_around_a_jpeg_change_nothing() {
    let whole = jpeg(&[220, 170, 140], ColorType::Rgb, &[]);
    let expected = re_encode(&whole, &PHOTO).unwrap().bytes;
    for (at, spare) in [(0, &b"\r\n\0"[..]), (2, &b"\0\0spare"[..]), (whole.len() - 2, &b"\0\0"[..]), (whole.len(), &whole[..])] {
        let sloppy = [&whole[..at], spare, &whole[at..]].concat();
        assert_eq!(re_encode(&sloppy, &PHOTO).unwrap().bytes, expected, "at {at}");
    }
}

#[test]
fn a_logo_gets_a_ground_that_it_stands_out_from() {
    let logo = |stripes: &[[u8; 4]]| webp(stripes, Vec::new());
    for (stripes, ground) in [
        (&[CLEAR, WHITE, CLEAR][..], [38, 42, 48]),
        (&[CLEAR, RED, CLEAR, WHITE, CLEAR][..], [38, 42, 48]),
        (&[CLEAR, BLACK, CLEAR, WHITE, CLEAR][..], [136; 3]),
        (&[CLEAR, BLACK, CLEAR][..], [255; 3]),
        (&[CLEAR, BLACK, WHITE, BLACK, CLEAR][..], [255; 3]),
    ] {
        shows(&logo(stripes), &LOGO, 0, ground);
    }
    shows(&logo(&[CLEAR, WHITE, CLEAR]), &LOGO, 50, [255; 3]);
    assert_eq!(re_encode(&logo(&[CLEAR]), &LOGO).err(), Some(FileError::Blank));
}

#[test]
fn a_photo_is_laid_on_white_unless_it_would_vanish() {
    shows(&webp(&[CLEAR, WHITE, BLACK, WHITE], Vec::new()), &PHOTO, 0, [255; 3]);
    shows(&webp(&[CLEAR, WHITE], Vec::new()), &PHOTO, 0, [38, 42, 48]);
}
