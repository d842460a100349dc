import type { VNode } from 'preact';
import type { Visit } from '#kit/http/visit.ts';
import { Notice } from '#kit/ui/notice.tsx';
import { profileWords } from './profiles.messages.ts';

export function ProfilesNotice({ visit: { lang, href }, path }: { visit: Visit; path: string }): VNode {
  return (
    <Notice kind="info" text={profileWords.offered[lang]}>
      <p>
        <a href={href(path)}>{profileWords.title[lang]}</a>
      </p>
    </Notice>
  );
}
