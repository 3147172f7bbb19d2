/** The categories and their fields. The address selects the top of the tree, one category or one field. */
import './page.css';

import { useSearchParams } from 'react-router';

import { useOwnerTexts } from '../../../texts/owner_texts';
import { useDraft, useWantedPointer } from '../draft';
import { limits } from '../limits';
import { NumberSetting } from '../number_setting';
import { OwnerPage, Panel } from '../owner_page';
import { CategoryList } from './category_list';
import { CategoryPage } from './category_page';
import { FieldPage } from './field_page';
import { PresetPanel } from './preset_panel';
import { placeOf, stepsTo } from './tree';

export default function Categories() {
  const { categories } = useDraft().draft;
  const [query] = useSearchParams();
  const wanted = useWantedPointer();
  const place = wanted ? placeOf(wanted, categories) : { category: query.get('category'), field: query.get('field') };
  const steps = stepsTo(place.category ?? '', categories);
  const category = steps.at(-1)?.category;
  if (!category) return <TopPage />;
  const index = category.fields.findIndex(({ id }) => id === place.field);
  if (index >= 0) return <FieldPage key={`${category.id} ${place.field}`} steps={steps} index={index} />;
  return <CategoryPage key={category.id} steps={steps} />;
}

function TopPage() {
  const t = useOwnerTexts().editors.categories;
  const { draft, change } = useDraft();
  const days = draft.classified_days;
  const aside = (
    <>
      <PresetPanel />
      <Panel title={t.ads} hint={t.adsHint}>
        <NumberSetting
          pointer="/classified_days"
          label={t.adDays}
          value={days}
          empty={0}
          problem={days < 1 || days > limits.classifiedDays ? t.adDaysRange({ max: limits.classifiedDays }) : undefined}
          onChange={(value) => change((next) => (next.classified_days = value ?? 0))}
        />
      </Panel>
    </>
  );
  return (
    <OwnerPage title={t.title} intro={t.intro} aside={aside}>
      <Panel title={t.top}>
        <CategoryList />
      </Panel>
    </OwnerPage>
  );
}
