import type { Said } from '#kit/base/i18n.ts';

/** The programme's three axes, under the codes that envelopes use. */
export const programmeAxes = ['communities', 'acceleration', 'attractiveness'] as const;
export type ProgrammeAxis = (typeof programmeAxes)[number];

export interface AxisWording {
  readonly name: Said;
  readonly aim: Said;
  /** The slug of the fact sheet that gives the announced amount. */
  readonly sheet: string | null;
}

export type AxesWording = Readonly<Record<ProgrammeAxis, AxisWording>>;

export const defaultAxes: AxesWording = {
  communities: {
    name: { fr: 'Mobilisation', en: 'Mobilisation' },
    aim: {
      fr: 'Rassembler les acteurs de chaque territoire autour d’un label.',
      en: 'Bring each territory’s tech community together under a label.',
    },
    sheet: 'mobilisation',
  },
  acceleration: {
    name: { fr: 'Accélération', en: 'Acceleration' },
    aim: {
      fr: 'Faire grandir les entreprises en finançant des accélérateurs.',
      en: 'Help companies grow by funding the accelerators that support them.',
    },
    sheet: 'acceleration',
  },
  attractiveness: {
    name: { fr: 'Attractivité', en: 'International promotion' },
    aim: {
      fr: 'Faire connaître les territoires et leurs entreprises à l’étranger.',
      en: 'Make the territories and their companies known abroad.',
    },
    sheet: 'attractivite',
  },
};
