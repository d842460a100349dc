import type { VNode } from 'preact';
import type { Said } from '#kit/base/i18n.ts';
import type { Visit } from '#kit/http/visit.ts';

const words = {
  about: {
    fr: 'Votre page, vos enquêtes, vos candidatures et vos cotisations, au même endroit :',
    en: 'Your page, surveys, applications and dues, all in one place:',
  },
  link: { fr: 'Demander l’accès à l’espace de mon entreprise', en: 'Ask for access to my company’s pages' },
} as const satisfies Record<string, Said>;

/** On the page of a claim link or a survey link: the way to the company's own pages. */
export function AccessOffer({ visit: { lang, href, params } }: { visit: Visit }): VNode {
  return (
    <p>
      {words.about[lang]} <a href={href(`/mon-entreprise/demande/${params['token']}`)}>{words.link[lang]}</a>
    </p>
  );
}
