// Whether a total covers enough of a directory to be shown as a key figure. Detailed pages show it in any case.

interface Coverage {
  /** The organisations that the total covers. */
  readonly known: number;
  /** The directory's companies, or its organisations if it lists no company. */
  readonly companies: number;
}

/** Every company has a headcount, a turnover and a founding date: a fifth of them must be known. */
export function coversEnough({ known, companies }: Coverage): boolean {
  return known > 0 && known * 5 >= companies;
}

/** Few companies raise funds in a year, and the others are no missing answers: one in a hundred is enough, and so are thirty. */
function hasEnoughRounds({ known, companies }: Coverage): boolean {
  return known > 0 && (known * 100 >= companies || known >= 30);
}

export function isHeadline(type: 'round' | 'headcount' | 'turnover', coverage: Coverage): boolean {
  return type === 'round' ? hasEnoughRounds(coverage) : coversEnough(coverage);
}
