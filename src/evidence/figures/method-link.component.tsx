import type { VNode } from 'preact';
import type { Said } from '#kit/base/i18n.ts';
import { slugOf } from '#kit/base/slug-of.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type MethodSection, methodPath, methodSections } from './method.rules.ts';

const label: Said = { fr: 'Méthode', en: 'Method' };

interface Props {
  readonly visit: Pick<Visit, 'lang' | 'href'>;
  readonly section: MethodSection;
}

/** Leads from a page's figures to their general definitions. */
export function MethodLink({ visit, section }: Props): VNode {
  const heading = methodSections[section][visit.lang];
  return (
    <p class="method-link no-print">
      <a href={`${visit.href(methodPath)}#${slugOf(heading)}`}>
        {label[visit.lang]}
        <span class="visually-hidden"> ({heading})</span>
      </a>
    </p>
  );
}
