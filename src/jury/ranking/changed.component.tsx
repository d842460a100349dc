import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import type { JuryApplication } from '../model/call.rules.ts';
import { juryWords } from '../panels/messages.ts';

interface Props {
  readonly visit: Visit;
  readonly application: JuryApplication;
}

/** For the manager, beside an application that was corrected after a review: leads to what changed. */
export function ChangedLink({ visit, application: { correction, path, title } }: Props): VNode {
  return (
    <p>
      <a class="badge" data-tone="warning" href={visit.href(correction?.path ?? path)}>
        {juryWords.changed[visit.lang]}
        <span class="visually-hidden">, {title}</span>
      </a>
    </p>
  );
}
