/** The journal's events that write nothing but commitments and their follow-up. Publishing them is not one: it adds a step to the label. */
export const commitmentOnlyEvents: readonly string[] = [
  'commitment.added',
  'commitment.amended',
  'commitment.followed',
  'commitments.reported',
];
