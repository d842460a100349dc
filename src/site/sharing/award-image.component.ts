// The picture that a winner posts. It has a link preview's size, which social networks show whole.
import type { OverlayOptions } from 'sharp';
import { drawText, previewSize } from '#kit/ui/preview-image.ts';

export interface Award {
  /** « Champions 2026 » */
  readonly title: string;
  readonly winner: string;
  readonly initial: string;
  readonly detail: string;
  readonly issuer: string;
  /** `#rrggbb`, dark enough for white text. */
  readonly colour: string;
  /** Results of `resizeImage`. Without the winner's, the medal has its initial. */
  readonly winnerLogo: Buffer | null;
  readonly issuerLogo: Buffer | null;
}

const gold = '#f5cd72';
const margin = 72;
const columnWidth = 610;
const medal = { x: 930, y: 300, radius: 150 } as const;
const footer = { top: 494, side: 76 } as const;

function star(x: number, y: number, radius: number, colour: string): string {
  const points = Array.from({ length: 10 }, (_, rank) => {
    const [angle, reach] = [(rank * Math.PI) / 5, rank % 2 === 0 ? radius : radius * 0.45];
    return `${x + reach * Math.sin(angle)},${y - reach * Math.cos(angle)}`;
  });
  return `<polygon points="${points.join(' ')}" fill="${colour}"/>`;
}

/** The left half of a laurel wreath, around the origin. */
function laurelBranch(): string {
  const leaf = 'M0 0C-14 -15 -38 -13 -54 0C-38 13 -14 15 -0 0Z';
  const pairs = Array.from({ length: 11 }, (_, rank) => {
    const place = `rotate(${5 + rank * 12.5}) translate(0 ${medal.radius + 48}) scale(${1 - rank * 0.025})`;
    return `<g transform="${place}"><path d="${leaf}" transform="rotate(-28)"/><path d="${leaf}" transform="rotate(36)" opacity=".8"/></g>`;
  });
  return pairs.join('');
}

/** It holds no user's text. */
function background({ colour, winnerLogo, issuerLogo }: Award): string {
  const { width, height } = previewSize;
  const stars = [star(0, -205, 22, gold), star(-56, -196, 14, gold), star(56, -196, 14, gold)];
  const tile = `<rect x="${margin}" y="${footer.top}" width="${footer.side}" height="${footer.side}" rx="12" fill="#fff"/>`;
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}">
    <radialGradient id="shade" gradientUnits="userSpaceOnUse" cx="${medal.x}" cy="${medal.y}" r="950">
      <stop offset=".15" stop-opacity="0"/><stop offset="1" stop-opacity=".7"/>
    </radialGradient>
    <rect width="100%" height="100%" fill="${colour}"/>
    <rect width="100%" height="100%" fill="url(#shade)"/>
    <rect y="${height - 10}" width="100%" height="10" fill="${gold}"/>
    ${issuerLogo ? tile : ''}
    <g transform="translate(${medal.x} ${medal.y})" fill="${gold}">
      ${laurelBranch()}<g transform="scale(-1 1)">${laurelBranch()}</g>
      <circle r="${medal.radius}" fill="${winnerLogo ? '#fff' : 'none'}" stroke="${gold}" stroke-width="6"/>
      ${stars.join('')}
    </g>
  </svg>`;
}

/** Centred, and as large as a circle of this diameter allows. */
async function logoLayer(logo: Buffer, x: number, y: number, diameter: number): Promise<OverlayOptions> {
  const { default: sharp } = await import('sharp');
  const size = await sharp(logo).metadata();
  const scale = diameter / Math.hypot(size.width, size.height);
  const [width, height] = [Math.ceil(size.width * scale), Math.ceil(size.height * scale)];
  const input = await sharp(logo).resize(width, height, { fit: 'fill' }).png().toBuffer();
  return { input, left: Math.round(x - width / 2), top: Math.round(y - height / 2) };
}

async function medalLayer({ winnerLogo, initial }: Award): Promise<OverlayOptions> {
  if (winnerLogo) return logoLayer(winnerLogo, medal.x, medal.y, 2 * medal.radius - 36);
  const { png } = await drawText(initial, {
    weight: 'Bold',
    colour: gold,
    size: 280,
    width: 800,
    height: 400,
  });
  return logoLayer(png, medal.x, medal.y, 1.35 * medal.radius);
}

/** A long word is set smaller rather than broken. */
function nameSize(name: string): number {
  const longest = Math.max(...name.split(/\s/).map((word) => word.length));
  const letterWidth = name === name.toUpperCase() ? 0.7 : 0.6;
  const largest = name.length > 40 ? 52 : name.length > 14 ? 76 : 112;
  return Math.max(40, Math.min(largest, Math.floor(columnWidth / (longest * letterWidth))));
}

export async function drawAward(award: Award): Promise<Buffer> {
  const { default: sharp } = await import('sharp');
  const { title, winner, detail, issuer, issuerLogo } = award;
  const style = { weight: 'Bold', colour: '#ffffff', width: columnWidth } as const;
  const lines = [
    await drawText(title, { ...style, colour: gold, size: title.length > 24 ? 36 : 52, height: 100 }),
    await drawText(winner, { ...style, size: nameSize(winner), height: 200 }),
    await drawText(detail, { ...style, weight: 'Regular', size: 30, height: 70 }),
  ];
  const gap = 28;
  const layers: OverlayOptions[] = [];
  let top = Math.round((footer.top + 2 * gap - lines.reduce((sum, line) => sum + line.height + gap, 0)) / 2);
  for (const line of lines) {
    layers.push({ input: line.png, left: margin, top });
    top += line.height + gap;
  }
  const indent = issuerLogo ? footer.side + 20 : 0;
  const middle = footer.top + footer.side / 2;
  const signature = await drawText(issuer, {
    ...style,
    size: 34,
    width: columnWidth - indent,
    height: footer.side,
  });
  layers.push({
    input: signature.png,
    left: margin + indent,
    top: Math.round(middle - signature.height / 2),
  });
  if (issuerLogo) layers.push(await logoLayer(issuerLogo, margin + footer.side / 2, middle, footer.side - 4));
  layers.push(await medalLayer(award));
  return sharp(Buffer.from(background(award)))
    .composite(layers)
    .png()
    .toBuffer();
}
