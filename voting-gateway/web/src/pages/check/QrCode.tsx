import type { CSSProperties } from 'react';
import { encode } from 'uqr';

/** A QR code. It is always dark on light, because some scanners cannot read inverted codes. */
export function QrCode({ text, label, style }: { text: string; label: string; style?: CSSProperties }) {
  const { data, size } = encode(text, { ecc: 'M', border: 2 });
  const path = data.flatMap((row, y) => row.flatMap((dark, x) => (dark ? [`M${x} ${y}h1v1h-1z`] : []))).join('');
  return (
    <svg className="qr" style={style} viewBox={`0 0 ${size} ${size}`} role="img" aria-label={label} shapeRendering="crispEdges">
      <rect width={size} height={size} fill="#ffffff" />
      <path d={path} fill="#1b2230" />
    </svg>
  );
}
