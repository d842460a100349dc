// What a company chose to publish of its figures. A confidential group stays so, whoever records a figure later.

export const ownFigureGroups = ['accounts', 'headcount', 'funding'] as const;
export type OwnFigureGroup = (typeof ownFigureGroups)[number];

/** A group is absent until the company has chosen. */
export type FigureChoices = Readonly<Partial<Record<OwnFigureGroup, 'public' | 'confidential'>>>;

export function hidesGroup(choices: FigureChoices | undefined, group: OwnFigureGroup | 'others'): boolean {
  return group !== 'others' && choices?.[group] === 'confidential';
}
