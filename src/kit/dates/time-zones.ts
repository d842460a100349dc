import type { Lang } from '../base/i18n.ts';

const frenchZones: readonly (readonly [zone: string, fr: string, en?: string])[] = [
  ['Europe/Paris', 'France métropolitaine', 'Metropolitan France'],
  ['America/Guadeloupe', 'Guadeloupe'],
  ['America/Martinique', 'Martinique'],
  ['America/Cayenne', 'Guyane', 'French Guiana'],
  ['Indian/Reunion', 'La Réunion'],
  ['Indian/Mayotte', 'Mayotte'],
  ['America/Miquelon', 'Saint-Pierre-et-Miquelon'],
  ['America/St_Barthelemy', 'Saint-Barthélemy'],
  ['America/Marigot', 'Saint-Martin'],
  ['Pacific/Noumea', 'Nouvelle-Calédonie', 'New Caledonia'],
  ['Pacific/Tahiti', 'Polynésie française', 'French Polynesia'],
  ['Pacific/Wallis', 'Wallis-et-Futuna'],
];

/** Cities that hold large trade shows, and that their zone's name does not give. */
const otherCities: Readonly<Record<string, readonly string[]>> = {
  'America/Los_Angeles': ['Las Vegas', 'San Francisco', 'Seattle'],
  'America/Chicago': ['Austin', 'Houston'],
  'America/New_York': ['Boston', 'Miami', 'Washington'],
  'America/Toronto': ['Montréal'],
  'Asia/Jerusalem': ['Tel Aviv'],
  'Asia/Shanghai': ['Beijing', 'Shenzhen'],
};

/** Every time zone, those of France first. */
export function timeZoneChoices(lang: Lang): { value: string; label: string }[] {
  const others = Intl.supportedValuesOf('timeZone').filter(
    (zone) => !frenchZones.some(([one]) => one === zone),
  );
  return [
    ...frenchZones.map(([value, fr, en = fr]) => ({ value, label: `${{ fr, en }[lang]} (${value})` })),
    ...others.map((value) => ({
      value,
      label: [value.replaceAll('_', ' '), ...(otherCities[value] ?? [])].join(', '),
    })),
  ];
}

/** The standard name of a zone. Null if it is none, or only an offset. */
export function parseTimeZone(text: string): string | null {
  if (!/^(UTC$|[a-z]+\/)/i.test(text)) return null;
  try {
    return new Intl.DateTimeFormat('en', { timeZone: text }).resolvedOptions().timeZone;
  } catch {
    return null;
  }
}

/** That of the browser which runs this. */
export function localTimeZone(): string {
  return new Intl.DateTimeFormat().resolvedOptions().timeZone;
}
