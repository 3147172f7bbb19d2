import { useOwnerTexts } from '../../texts/owner_texts';
import { Picture, Price } from '../../ui/listing';
import { type Storefront, translate } from '../storefront';
import { type Preview, PreviewArea, PreviewWindow } from './preview';

const sampleAmounts = [4500, 12_000];

/** Name, logo and colours on a few typical elements, in the light and the dark scheme. */
export function LookPreview({ shown, isBehind }: Preview) {
  return (
    <PreviewArea isBehind={isBehind}>
      {(['light', 'dark'] as const).map((scheme) => (
        <PreviewWindow key={scheme} value={shown} scheme={scheme}>
          <Sample {...shown} />
        </PreviewWindow>
      ))}
    </PreviewArea>
  );
}

function Sample({ slogan, categories, currency }: Storefront) {
  const t = useOwnerTexts();
  const offered = categories.length < 3 ? categories.flatMap((one) => [one, ...one.children]) : categories;
  return (
    <div className="look-sample">
      <div>
        <strong>{translate(slogan) || t.owner.preview.headline}</strong>
        <div className="buttons">
          <span className="button primary">{t.actions.browse}</span>
          <span className="button secondary">{t.nav.sell}</span>
        </div>
      </div>
      {offered.slice(0, 2).map(({ id }, index) => (
        <div key={id} className="card">
          <Picture category={id} id={id} />
          <Price price={{ amount: sampleAmounts[index]!, currency }} />
        </div>
      ))}
    </div>
  );
}
