import type { VNode } from 'preact';
import type { Lang } from '#kit/base/i18n.ts';
import type { HostingProblem } from '#kit/http/workspace.ts';
import { Notice } from '#kit/ui/notice.tsx';

const words = { whatToDo: { fr: 'Que faire ?', en: 'What to do' } } as const;

/** A problem of hosting in a sentence, with its steps folded. */
export function HostingWarning({
  lang,
  problem,
}: {
  lang: Lang;
  problem: Omit<HostingProblem, 'code'>;
}): VNode {
  const { title, text, cause, steps } = problem;
  return (
    <Notice kind="warning" title={title[lang]} text={text[lang]}>
      {steps && (
        <details class="notice-steps">
          <summary>{words.whatToDo[lang]}</summary>
          {cause && <p>{cause[lang]}</p>}
          <ol>
            {steps.map((step) => (
              <li key={step.en}>{step[lang]}</li>
            ))}
          </ol>
        </details>
      )}
    </Notice>
  );
}
