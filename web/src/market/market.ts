export const conditions = ['new', 'like_new', 'good', 'fair', 'poor'] as const;

export const listingLanguages = { en: 'English', de: 'Deutsch', fr: 'Français', es: 'Español' };

export const shippingMethods = ['standard', 'express', 'pickup'] as const;
