import type { VNode } from 'preact';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { Fact } from '#kit/ui/fact.tsx';
import { signUpWords } from './messages.ts';
import type { CallContact } from './rules.ts';

const emailAddress = /([\p{L}\d._%+-]+@[\p{L}\d.-]+\.\p{L}+)/u;

function withMailLinks(line: string): (string | VNode)[] {
  return line.split(emailAddress).map((part, rank) =>
    rank % 2 === 0 ? (
      part
    ) : (
      <a key={part} href={`mailto:${part}`}>
        {part}
      </a>
    ),
  );
}

/** Who runs the call and how to reach them, or the fact that they have published no address. */
export function Contact({ lang, contact }: { readonly lang: Lang; readonly contact: CallContact }): VNode {
  const w = inLang(signUpWords, lang);
  const lines = contact.details?.split('\n') ?? [];
  return (
    <dl class="facts">
      {contact.name !== null && <Fact term={w.organiser}>{contact.name}</Fact>}
      <Fact term={w.contact}>
        {lines.length === 0 ? w.noContact : lines.map((line) => <div key={line}>{withMailLinks(line)}</div>)}
      </Fact>
    </dl>
  );
}
