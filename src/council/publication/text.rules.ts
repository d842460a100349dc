export function textPath(sittingSlug: string, itemId: string): string {
  return `/conseil/seances/${sittingSlug}/textes/${itemId}`;
}

export function extractsPath(sittingSlug: string): string {
  return `/conseil/seances/${sittingSlug}/extraits`;
}
