import type { VNode } from 'preact';
import { mayWithAny } from '#kit/context/viewer.ts';
import type { Visit } from '#kit/http/visit.ts';
import { deliberationPermissions } from '../core/permissions.ts';
import type { Deliberation } from '../model/deliberation.rules.ts';
import { suggestedMatter } from './actes.rules.ts';
import { type ExtractDetails, type Lack, lacksOf } from './extract.rules.ts';
import { preparingWords } from './register.messages.ts';
import { extractsPath, textPath } from './text.rules.ts';

interface Props {
  readonly visit: Visit;
  readonly act: Deliberation;
  readonly details: ExtractDetails;
}

/** What the extract lacks, each with a link to the page that adds it. */
export function Lacks({ visit, act, details }: Props): VNode {
  const lacks = lacksOf(act, details);
  if (lacks.length === 0) return <p>{preparingWords.ready[visit.lang]}</p>;
  const sitting = act.sitting?.slug ?? '';
  const text = textPath(sitting, details.itemId);
  const { organisationId } = act.assembly;
  const mayNumber = mayWithAny(visit.viewer, deliberationPermissions, 'deliberation.number', organisationId);
  const number = mayNumber ? `/conseil/deliberations/${act.slug}/numero` : null;
  const isSuggested = mayNumber && act.number !== null && suggestedMatter(details.item.kind) !== null;
  const labels = {
    ...preparingWords.lacks[visit.lang],
    ...(isSuggested && { matter: preparingWords.confirmMatter[visit.lang] }),
  };
  const paths: Readonly<Record<Lack, string | null>> = {
    number,
    matter: isSuggested ? `${extractsPath(sitting)}#completer` : number,
    visas: text,
    articles: text,
    amended: text,
    chair: null,
    secretary: `/conseil/seances/${sitting}/secretaires`,
  };
  return (
    <ul>
      {lacks.map((lack) => {
        const [path, label] = [paths[lack], labels[lack]];
        return <li key={lack}>{path === null ? label : <a href={visit.href(path)}>{label}</a>}</li>;
      })}
    </ul>
  );
}
