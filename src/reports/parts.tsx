export { editionName } from './core/edition-name.component.ts';
export { publishedReview } from './reading/published-review.component.tsx';
