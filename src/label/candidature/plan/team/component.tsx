import type { VNode } from 'preact';
import { isOffered } from '#kit/context/areas.ts';
import { type Scope, scopedPath } from '#kit/context/scope.ts';
import { may } from '#kit/context/viewer.ts';
import type { ImageFile } from '#kit/files/stored-image.ts';
import type { Visit } from '#kit/http/visit.ts';
import { registerPermissions } from '#register/public.ts';
import { fileId } from '../../../model/rich-answer.rules.ts';
import { draftImages } from '../../dossier/answers/rules.ts';

interface PictureProps {
  readonly visit: Visit;
  readonly edited: { readonly candidature: { readonly slug: string }; readonly isOwn: boolean };
  readonly image: ImageFile | null | undefined;
  readonly alt: string;
  /** In CSS pixels. */
  readonly height: number;
}

export function TeamPicture({ visit, edited, image, alt, height }: PictureProps): VNode | null {
  if (!image || !edited.isOwn) return null;
  const src = visit.href(`${draftImages(edited.candidature.slug)}/${fileId(image)}`);
  return (
    <p>
      <img src={src} alt={alt} lang="fr" width={Math.ceil((height * image.width) / image.height)} />
    </p>
  );
}

/** A link to a form of the territory's directory, for those who keep it. */
export function directoryLink(
  visit: Visit,
  territory: Scope,
  form: string,
  label: string,
  hint?: string,
): VNode | null {
  const path = scopedPath('territory', territory, form);
  if (!may(visit.viewer, registerPermissions, 'actor.edit', territory.id) || !isOffered(visit.ctx, { path }))
    return null;
  return (
    <p class="no-print">
      <a href={visit.href(path)}>{label}</a> {hint && <small class="muted">{hint}</small>}
    </p>
  );
}
