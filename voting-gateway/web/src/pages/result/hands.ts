import { useTranslations } from 'use-intl';
import { formatDecimal } from '../../ui/format';
import { useRegion } from '../../ui/hooks';

/** A number, or an exact decimal with a point. */
type Figure = number | string;
type Hands = (inFavour: Figure, against: Figure, abstaining?: Figure) => string;

/** Returns a function that writes a motion's figures, as in "12 for, 3 against, 1 abstention". */
export function useHands(section: 'result' | 'verify'): Hands {
  const t = useTranslations(`${section}.hands`);
  const region = useRegion();
  const write = (figure: Figure): string => formatDecimal(String(figure), region);
  return (inFavour, against, abstaining) => {
    const sides = t('sides', { for: write(inFavour), against: write(against) });
    if (abstaining === undefined) return sides;
    if (Number(abstaining) === 0) return `${sides}, ${t('none')}`;
    if (Number(abstaining) === 1) return `${sides}, ${t('one')}`;
    return `${sides}, ${t('several', { count: write(abstaining) })}`;
  };
}
