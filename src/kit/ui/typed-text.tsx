/** A text as somebody typed it: empty lines separate paragraphs, single line ends are kept. */
export function TypedText({ text, lang }: { text: string; lang?: string | undefined }) {
  const paragraphs = text.split(/\n\s*\n/).filter((paragraph) => paragraph.trim() !== '');
  return (
    <>
      {paragraphs.map((paragraph, rank) => (
        // A paragraph has no other identity than its place, and never moves.
        <p key={String(rank)} lang={lang}>
          {paragraph.split('\n').map((line, at) => (
            <>
              {at > 0 && <br />}
              {line}
            </>
          ))}
        </p>
      ))}
    </>
  );
}
