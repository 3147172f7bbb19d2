import { useOwnerTexts } from '../../../texts/owner_texts';
import { translate } from '../../storefront';
import { AddButton } from '../add_button';
import { ProblemAt, useDraft } from '../draft';
import { limits } from '../limits';
import { LinkField } from '../link_field';
import { OrderedList } from '../ordered_list';
import { Panel } from '../owner_page';
import { TranslatedField } from '../translated_field';

export function FooterLinks() {
  const t = useOwnerTexts().owner;
  const { draft, change } = useDraft();
  const isFull = draft.footer_links.length >= limits.footerLinks;
  return (
    <Panel title={t.parts.footer_links} hint={isFull ? t.limit({ count: limits.footerLinks }) : t.pages.footerHint}>
      <OrderedList
        items={draft.footer_links}
        onChange={(links) => change((next) => (next.footer_links = links))}
        nameOf={({ title }) => translate(title) || t.pages.newLink}
      >
        {({ title, link }, index) => (
          <div className="side-by-side wide">
            <TranslatedField
              pointer={`/footer_links/${index}/title`}
              label={t.pages.linkLabel}
              value={title}
              onChange={(value) => change((next) => (next.footer_links[index]!.title = value))}
            />
            <LinkField
              pointer={`/footer_links/${index}/link`}
              label={t.parts.link}
              value={link}
              onChange={(value) => change((next) => (next.footer_links[index]!.link = value))}
            />
          </div>
        )}
      </OrderedList>
      <ProblemAt pointer="/footer_links" />
      <div className="buttons">
        <AddButton isFull={isFull} onPress={() => change((next) => next.footer_links.push({ title: {}, link: '' }))}>
          {t.pages.addLink}
        </AddButton>
      </div>
    </Panel>
  );
}
