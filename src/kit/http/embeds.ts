// The public pages that another site can show, and the addresses of their frames.
import type { Said } from '../base/i18n.ts';

/** Runs in a frame, and tells the page around it how tall the frame is. */
export const frameScriptPath = '/assets/frame.js';
/** Runs in the other site's page, and sizes the frames. */
export const hostScriptPath = '/assets/embed.js';

export interface Embed {
  readonly frame: string;
  readonly title: Said;
}

const embeds: ReadonlyMap<string, Embed> = new Map([
  ['/acteurs', { frame: '/integrer/annuaire', title: { fr: 'Annuaire', en: 'Directory' } }],
  ['/agenda', { frame: '/integrer/agenda', title: { fr: 'Agenda', en: 'Events' } }],
  ['/champions', { frame: '/integrer/champions', title: { fr: 'Tech Champions', en: 'Tech Champions' } }],
  ['/acteurs/carte', { frame: '/integrer/carte', title: { fr: 'Carte', en: 'Map' } }],
  ['/acteurs/paysage', { frame: '/integrer/paysage', title: { fr: 'Paysage', en: 'Landscape' } }],
  ['/acteurs/graphe', { frame: '/integrer/graphe', title: { fr: 'Graphe', en: 'Graph' } }],
  ['/acteurs/chronologie', { frame: '/integrer/chronologie', title: { fr: 'Chronologie', en: 'Timeline' } }],
  ['/acteurs/tableau', { frame: '/integrer/tableau', title: { fr: 'Tableau de bord', en: 'Dashboard' } }],
]);

export function embedOf(path: string): Embed | undefined {
  const mission = /^\/international\/missions\/([a-z0-9-]+)$/.exec(path)?.[1];
  if (mission)
    return { frame: `/integrer/missions/${mission}`, title: { fr: 'Délégation', en: 'Delegation' } };
  return embeds.get(path);
}

/** Links in a frame open a new tab. This is the `target` of those that only change what the frame shows. */
export function targetInPlace(path: string): '_self' | undefined {
  return path.startsWith('/integrer/') ? '_self' : undefined;
}

export function attributeText(text: string): string {
  return text
    .replaceAll('&', '&amp;')
    .replaceAll('"', '&quot;')
    .replaceAll('<', '&lt;')
    .replaceAll('>', '&gt;');
}

export interface FrameCode {
  readonly publicUrl: string;
  /** With its language, territory and filters. */
  readonly address: string;
  readonly title: string;
  readonly width?: number;
  readonly height?: number;
}

export const frameHeight = 700;

/** What another site pastes. Without the script the frame keeps this height and scrolls. */
export function frameCode({ publicUrl, address, title, width, height = frameHeight }: FrameCode): string {
  const [source, script] = [address, hostScriptPath].map((path) => attributeText(publicUrl + path));
  const size = `width="${width ?? '100%'}" height="${height}"`;
  // WordPress drops `style`, and keeps `frameborder`.
  return `<iframe src="${source}" title="${attributeText(title)}" ${size} style="border:0" frameborder="0" loading="lazy"></iframe><script src="${script}" async></script>`;
}
