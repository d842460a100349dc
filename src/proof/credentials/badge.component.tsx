import type { Lang } from '#kit/base/i18n.ts';
import { renderSvg } from '#kit/http/svg-file.tsx';
import { type Credential, textIn } from '../format/credential.rules.ts';
import { stateNames } from '../verifier/messages.ts';

export type BadgeState = keyof typeof stateNames;

export const badgeSize = { width: 280, height: 76 } as const;

const tones: Readonly<Record<BadgeState, string>> = {
  IN_FORCE: '#17633a',
  REVOKED: '#a3231b',
  SUSPENDED: '#7a4d00',
  EXPIRED: '#41545d',
  NOT_YET: '#41545d',
};

/** SVG text does not wrap. */
function shortened(text: string, letters: number): string {
  const all = [...text.replace(/\p{Cc}/gu, ' ')];
  return all.length > letters ? `${all.slice(0, letters - 1).join('')}…` : all.join('');
}

export function badgeSvg(
  { credentialSubject: subject }: Credential,
  state: BadgeState,
  lang: Lang,
  presentName: string | null = null,
): string {
  const { width, height } = badgeSize;
  const [name, what] = [
    presentName ?? textIn(subject.name, lang),
    textIn('cohort' in subject ? subject.cohort : subject.call, lang),
  ];
  return renderSvg(
    <svg
      xmlns="http://www.w3.org/2000/svg"
      viewBox={`0 0 ${width} ${height}`}
      {...badgeSize}
      lang={lang}
      font-family="Arial, Helvetica, sans-serif"
    >
      <title>{shortened(`${name}, ${what}. ${stateNames[state][lang]}`, 300)}</title>
      <rect
        x="1"
        y="1"
        width={width - 2}
        height={height - 2}
        fill="#fff"
        stroke={tones[state]}
        stroke-width="2"
      />
      <rect y="52" width={width} height="24" fill={tones[state]} />
      <text x="12" y="23" font-size="15" font-weight="bold" fill="#12232b">
        {shortened(name, 29)}
      </text>
      <text x="12" y="42" font-size="12" fill="#41545d">
        {shortened(what, 42)}
      </text>
      <text x="12" y="68" font-size="13" font-weight="bold" fill="#fff">
        {stateNames[state][lang]}
      </text>
    </svg>,
  );
}
