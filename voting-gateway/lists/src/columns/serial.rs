//! Tells serial numbers, such as those of share certificates, from amounts.

/// Fewer numbers in a row are chance.
const MIN_NUMBERS: usize = 3;
/// From this many on, numbers are serial wherever they begin, and although some are missing.
const MANY: usize = 10;
/// A few owners may well have 1, 2 and 3 shares, but hardly 101, 102 and 103.
pub(super) const HIGH_START: u64 = 100;

/// Returns the lowest number if nearly all are different and mostly follow each other, in whatever order the rows are.
pub(super) fn first_serial<'a>(cells: impl Iterator<Item = &'a str>) -> Option<u64> {
    let mut numbers: Vec<u64> = cells.filter_map(|cell| cell.parse().ok()).collect();
    let count = numbers.len();
    numbers.sort_unstable();
    numbers.dedup();
    let first = *numbers.first()?;
    let (steps, in_a_row) = (numbers.len() - 1, numbers.windows(2).filter(|pair| pair[1] - pair[0] == 1).count());
    let follow = if count >= MANY { in_a_row * 2 >= steps } else { first >= HIGH_START && in_a_row * 3 >= steps * 2 };
    (count >= MIN_NUMBERS && numbers.len() * 10 >= count * 9 && follow).then_some(first)
}
