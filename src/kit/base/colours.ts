/** The colours of choices. `.choice-tag` draws them, always behind the choice's label. */
export const choiceColours = [
  'blue',
  'green',
  'orange',
  'purple',
  'teal',
  'pink',
  'yellow',
  'red',
  'grey',
] as const;
export type ChoiceColour = (typeof choiceColours)[number];

/** The colour of a choice that has none of its own, from its place among its field's choices. */
export function colourByRank(rank: number): ChoiceColour {
  return choiceColours[rank % choiceColours.length] ?? 'grey';
}
